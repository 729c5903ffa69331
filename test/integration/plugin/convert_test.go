//go:build integration

package plugin_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

// The API server adds defaults to these objects, which must not count as differences.
const runningService = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 2
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      serviceAccountName: default
      securityContext: {fsGroup: 2899}
      volumes:
        - {name: scripts, secret: {secretName: scripts, defaultMode: 493}}
        - {name: files, persistentVolumeClaim: {claimName: files}}
      containers:
        - name: web
          image: example.com/shop:1
          command: [/scripts/start]
          env: [{name: ADDRESS, valueFrom: {fieldRef: {fieldPath: status.podIP}}}]
          ports: [{name: http, containerPort: 8080}]
          readinessProbe: {httpGet: {path: /ready, port: http}}
          livenessProbe: {httpGet: {path: /live, port: http}, failureThreshold: 36}
          volumeMounts: [{name: scripts, mountPath: /scripts}, {name: files, mountPath: /files}]
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {selector: {app: shop}, ports: [{name: http, port: 80, targetPort: http}]}
`

// TestPlanOfAnAdoption converts a live Deployment, and then removes settings from the result as a manual translation might.
func TestPlanOfAnAdoption(t *testing.T) {
	x := env.New(t, refserver.Options{})
	_, complaints, code := shell(t, "kubectl create -n "+x.Tenant+" -f "+write(t, runningService))
	x.Expect(code).To(BeZero(), complaints)
	converted, notes, code := shell(t, "kubectl-terdut convert shop --team a --owner b -n "+x.Tenant)
	x.Expect(code).To(BeZero(), notes)
	x.Expect(terdut(t, nil, 0, "plan --strict=all -f %s", write(t, converted))).NotTo(ContainSubstring("lost:"))

	for removed, want := range map[string]string{
		"    fsGroup: 2899\n":  "lost: The pod's securityContext.fsGroup",
		`, mode: "0755"`:       "at /scripts are no longer executable",
		"livenessSeconds: 360": "failed for 30s with a timeout of 1s, instead of 360s",
	} {
		x.Expect(converted).To(ContainSubstring(removed))
		file := write(t, strings.Replace(converted, removed, "", 1))
		x.Expect(terdut(t, nil, 1, "plan --strict=all -f %s", file)).To(ContainSubstring(want))
		x.Expect(terdut(t, nil, 0, "plan --strict -f %s", file)).To(ContainSubstring(want))
	}
}
