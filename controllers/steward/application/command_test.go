package application_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestCommandWaitsForPolicies(t *testing.T) {
	const (
		web      = "workload: {image: 'example.com/shop:1'}\n"
		wait     = "example.com/operator:1 wait --timeout=30s "
		cache    = "shop-cache.prod.svc:6379"
		database = "shop-db-rw.prod.svc:5432"
	)
	for name, c := range map[string]struct {
		spec             string
		sandbox, noImage bool
		want             string
	}{
		"no service":   {spec: web + "network: {}"},
		"no policy":    {spec: web + "database: {}"},
		"a cache":      {spec: web + "database: {}\ncache: {}", want: wait + cache},
		"isolated":     {spec: web + "database: {}\ncache: {}\nnetwork: {}", want: wait + database + " " + cache},
		"in a sandbox": {spec: web + "database: {}", sandbox: true, want: wait + database},
		"no image":     {spec: web + "cache: {}", noImage: true},
	} {
		f := stewardtest.New(t, c.spec)
		f.Snap.Network.Sandbox = c.sandbox
		if !c.noImage {
			f.Snap.Site.WaitImage = "example.com/operator:1"
		}
		shared := apply.As[corev1.ConfigMap](f.Child("ConfigMap shop").Object)
		var got []string
		for _, container := range process.CommandWait(f.App, shared, corev1.ResourceRequirements{}) {
			got = append(append(got, container.Image), container.Args...)
		}
		f.Expect(strings.Join(got, " ")).To(Equal(c.want), name)
	}
}
