//go:build integration

package plugin_test

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/charts"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

// healthy contains the manifests of a correctly configured installation. The test creates the server and its team
// separately.
var healthy = []string{
	`{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: standard, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}, provisioner: example.com/disks}`,
	`{apiVersion: monitoring.coreos.com/v1, kind: Prometheus, metadata: {namespace: PLATFORM, name: all}, spec: {
		ruleSelector: {}, ruleNamespaceSelector: {}, serviceMonitorSelector: {}, serviceMonitorNamespaceSelector: {},
		podMonitorSelector: {}, podMonitorNamespaceSelector: {}, alerting: {alertmanagers: [{name: all, port: web}]}}}`,
	`{apiVersion: monitoring.coreos.com/v1, kind: Alertmanager, metadata: {namespace: PLATFORM, name: all}, spec: {alertmanagerConfigSelector: {}, alertmanagerConfigNamespaceSelector: {}}}`,
	`{apiVersion: apps/v1, kind: Deployment, metadata: {namespace: PLATFORM, name: operator,
		labels: {app.kubernetes.io/name: terdut-operator, app.kubernetes.io/version: ` + charts.Version() + `}}, spec: {
		selector: {matchLabels: {a: operator}}, template: {metadata: {labels: {a: operator}}, spec: {containers: [{name: operator, image: example.com/operator:1,
		args: [--leader-elect, "--modules=terdut,steward,tend", "--watch-namespaces=PLATFORM,TENANT,OUTSIDE", --steward-backup-store=backups,
		--steward-volume-backup-secret=restic]}]}}}}`,
	`{apiVersion: apps/v1, kind: Deployment, metadata: {namespace: PLATFORM, name: metrics}, spec: {selector: {matchLabels: {a: metrics}},
		template: {metadata: {labels: {a: metrics}}, spec: {containers: [{name: metrics, image: example.com/kube-state-metrics:1}]}}}}`,
	`{apiVersion: v1, kind: ResourceQuota, metadata: {namespace: OUTSIDE, name: none}, spec: {hard: {pods: 0}}}`,
	`{apiVersion: tendtech.io/v1alpha1, kind: AppClass, metadata: {name: doctor}, spec: {
		policies: [{kind: NetworkPolicy, name: deny, spec: {podSelector: {}}}], caps: {cpu: "4", memory: 8Gi, storage: 20Gi, pods: 20}}}`,
	`{apiVersion: tendtech.io/v1alpha1, kind: App, metadata: {name: fine}, spec: {classRef: {name: doctor}, owner: {user: alice}}}`,
	team("TENANT", "quiet", "{namespace: PLATFORM, name: terdut}"),
	team("TENANT", "silent", "{namespace: PLATFORM, name: terdut}"),
	application("TENANT", "old", "database: {}"),
	application("TENANT", "fine", `tier: critical, workload: {image: "example.com/shop:1", ports: [{name: http, containerPort: 8080}]},
		scaling: {minReplicas: 3, maxReplicas: 5}, database: {antiAffinity: Preferred}, cache: {}, queue: {},
		onCall: {teamRef: {name: payments}}`),
}

// mistakes lists misconfigurations. Each has a manifest to apply, the resource that doctor should report, and a
// substring of the expected problem. A manifest with `spec: null` deletes the object.
var mistakes = map[string]struct{ manifest, resource, problem string }{
	"namespace not admitted": {team("OUTSIDE", "away", "{namespace: PLATFORM, name: terdut}"), "TerdutTeam OUTSIDE/away", "RefNotPermitted"},
	"no such server":         {team("PLATFORM", "lost", "{name: nowhere}"), "TerdutTeam PLATFORM/lost", "WaitingForServer"},
	"team name is taken":     {team("PLATFORM", "payments", "{name: terdut}"), "TerdutTeam PLATFORM/payments", "NameConflict"},
	"no such team":           {rule("lost", "nobody", "{kind: oncall}"), "TerdutEscalationRule TENANT/lost", "WaitingForTeam"},
	"second rule":            {rule("second", "payments", "{kind: oncall}"), "TerdutEscalationRule TENANT/second", "WaitingForRule"},
	"no such user":           {rule("user", "quiet", "{kind: user, username: nobody}"), "TerdutEscalationRule TENANT/user", "UserNotFound"},
	"alerts without a rule": {`{apiVersion: terdut.ryuvia.com/v1alpha1, kind: TerdutAlertSource, metadata: {namespace: TENANT, name: silent}, spec: {
		teamRef: {name: silent}, kind: alertmanager, name: silent}}`, "TerdutTeam TENANT/silent", "has no TerdutEscalationRule"},
	"no password":        {server("nopassword", "passwordSecretRef: {name: nosuch}", ""), "TerdutServer PLATFORM/nopassword", "SecretNotFound"},
	"no key in a Secret": {server("nokey", "passwordSecretRef: {name: db, key: nosuch}", ""), "TerdutServer PLATFORM/nokey", "SecretKeyMissing"},
	"stopped server":     {server("stopped", "", "replicas: 0"), "TerdutServer PLATFORM/stopped", "ScaledToZero"},
	"nobody can sign in": {server("locked", "", "passwordLogin: false"), "TerdutServer PLATFORM/locked", "nobody can sign in"},
	"no ntfy":            {server("mute", "", ""), "TerdutServer PLATFORM/mute", "this server cannot page anyone"},
	"no such database": {`{apiVersion: terdut.ryuvia.com/v1alpha1, kind: TerdutServer, metadata: {namespace: PLATFORM, name: cnpg}, spec: {
		database: {cnpgClusterRef: {name: nosuch}}}}`, "TerdutServer PLATFORM/cnpg", "ClusterNotReady"},
	"wrong key": {`{apiVersion: terdut.ryuvia.com/v1alpha1, kind: TerdutServer, metadata: {namespace: PLATFORM, name: other}, spec: {
		external: {url: "http://terdut.PLATFORM.svc:8080", adminKeySecretRef: {name: db, key: password}}}}`, "TerdutServer PLATFORM/other", "KeyRejected"},

	"wrong image": {application("TENANT", "image", "workload: {image: 'example.com/shop:unpullable'}"),
		"Application TENANT/image", "ImagePullFailed"},
	"crash": {application("TENANT", "crash", "workload: {image: 'example.com/shop:crashes'}"),
		"Application TENANT/crash", "CrashLooping"},
	"too large for the nodes": {application("TENANT", "huge", "workload: {image: 'example.com/shop:huge'}"),
		"Application TENANT/huge", "Unschedulable"},
	"quota": {application("OUTSIDE", "quota", "workload: {image: 'example.com/shop:1'}"),
		"Application OUTSIDE/quota", "QuotaExceeded"},
	"no credentials": {application("TENANT", "own", "workload: {image: a}, database: {secretRef: {name: nosuch}}"),
		"Application TENANT/own", "SecretNotFound"},
	"no Gateway": {application("TENANT", "route", "workload: {image: a, ports: [{name: http, containerPort: 80}]}, route: {hostnames: [a.example.com]}"),
		"Application TENANT/route", "RouteNotAccepted"},
	"no Gateway API": {application("TENANT", "gateway", "workload: {image: a, ports: [{name: http, containerPort: 80}]}, route: {hostnames: [a.example.com], gateway: {name: a}}"),
		"Application TENANT/gateway", "DependencyNotInstalled"},
	"failed backup":          {application("TENANT", "saves", "database: {}"), "Application TENANT/saves", "no such bucket"},
	"name of something else": {application("PLATFORM", "terdut", "workload: {image: a, ports: [{name: http, containerPort: 80}]}"), "Application PLATFORM/terdut", "NameConflict"},
	"forgotten pause": {`{apiVersion: platform.steward.sh/v1alpha1, kind: Application, metadata: {namespace: TENANT, name: fine, annotations: {platform.steward.sh/paused: "true"}}}`,
		"Application TENANT/fine", "reconciliation is paused, so the operator does not apply changes"},
	"no metrics-server": {`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: pods.metrics.k8s.io}, spec: null}`,
		"Application TENANT/fine", "metrics-server is not installed"},
	"forgotten database": {`{apiVersion: platform.steward.sh/v1alpha1, kind: Application, metadata: {namespace: TENANT, name: old}, spec: null}`,
		"Cluster TENANT/old-db", "no Application uses it"},
	"no volumes":             {`{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: standard}, spec: null}` + "\n---\n" + application("TENANT", "volume", "database: {}"), "Cluster TENANT/volume-db", "no default StorageClass"},
	"rules not selected":     {`{apiVersion: monitoring.coreos.com/v1, kind: Prometheus, metadata: {namespace: PLATFORM, name: all}, spec: {ruleSelector: {matchLabels: {release: prometheus}}}}`, "PrometheusRule TENANT/fine", "its alerts never fire"},
	"monitors not selected":  {`{apiVersion: monitoring.coreos.com/v1, kind: Prometheus, metadata: {namespace: PLATFORM, name: all}, spec: {serviceMonitorSelector: {matchExpressions: [{key: release, operator: Exists}]}}}`, "ServiceMonitor TENANT/fine", "its metrics are not collected"},
	"receivers not selected": {`{apiVersion: monitoring.coreos.com/v1, kind: Alertmanager, metadata: {namespace: PLATFORM, name: all}, spec: {alertmanagerConfigNamespaceSelector: null}}`, "AlertmanagerConfig TENANT/fine", "do not reach the team"},

	"stopped operator": {`{apiVersion: apps/v1, kind: Deployment, metadata: {namespace: PLATFORM, name: operator}, spec: {replicas: 0}}`, "Deployment PLATFORM/operator", "none of the operator's pods are available"},
	"stopped module": {`{apiVersion: apps/v1, kind: Deployment, metadata: {namespace: PLATFORM, name: tend, labels: {app.kubernetes.io/name: terdut-operator-tend}}, spec: {
		replicas: 0, selector: {matchLabels: {a: tend}}, template: {metadata: {labels: {a: tend}}, spec: {containers: [{name: operator, image: a, args: [--modules=tend]}]}}}}`,
		"Deployment PLATFORM/tend", "none of the operator's pods are available"},
	"old definitions": {`{apiVersion: apps/v1, kind: Deployment, metadata: {namespace: PLATFORM, name: operator, labels: {app.kubernetes.io/version: v99.0.0}}}`,
		"CustomResourceDefinition applications.platform.steward.sh", "this CRD is from version " + charts.Version()},
	"no such class":  {`{apiVersion: tendtech.io/v1alpha1, kind: App, metadata: {name: noclass}, spec: {classRef: {name: nosuch}, owner: {user: alice}}}`, "App noclass", "ClassNotFound"},
	"too high caps":  {`{apiVersion: tendtech.io/v1alpha1, kind: App, metadata: {name: greedy}, spec: {classRef: {name: doctor}, owner: {user: alice}, resourceCaps: {cpu: "64"}}}`, "App greedy", "CapsTooHigh"},
	"foreign policy": {`{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {namespace: tend-app-fine, name: open}, spec: {podSelector: {}, ingress: [{}]}}`, "App fine", "ForeignPolicy"},
}

// mended lists the mistakes that are fixed by running the command that doctor suggests.
var mended = []string{"stopped server", "nobody can sign in", "forgotten pause", "forgotten database"}

func team(namespace, name, server string) string {
	return fmt.Sprintf(`{apiVersion: terdut.ryuvia.com/v1alpha1, kind: TerdutTeam, metadata: {namespace: %s, name: %s}, spec: {serverRef: %s, displayName: %s}}`,
		namespace, name, server, strings.ToUpper(name[:1])+name[1:])
}

func rule(name, team, target string) string {
	return fmt.Sprintf(`{apiVersion: terdut.ryuvia.com/v1alpha1, kind: TerdutEscalationRule, metadata: {namespace: TENANT, name: %s}, spec: {
		teamRef: {name: %s}, levels: [{timeout: 5m, targets: [%s]}]}}`, name, team, target)
}

func server(name, database, more string) string {
	return fmt.Sprintf(`{apiVersion: terdut.ryuvia.com/v1alpha1, kind: TerdutServer, metadata: {namespace: PLATFORM, name: %s}, spec: {
		database: {dsn: "postgres://terdut@db:5432/terdut", %s}, %s}}`, name, database, more)
}

func application(namespace, name, spec string) string {
	return fmt.Sprintf(`{apiVersion: platform.steward.sh/v1alpha1, kind: Application, metadata: {namespace: %s, name: %s}, spec: {team: payments, owner: alice, %s}}`, namespace, name, spec)
}

type finding struct{ Resource, Problem, Command string }

// TestDoctor expects no findings for a healthy installation. It then introduces mistakes and expects a finding with a
// working command for each of them.
//
// It runs alone and deletes its objects, because commands in other tests would find its operator Deployment, its
// monitoring stack and its missing metrics API.
func TestDoctor(t *testing.T) {
	x := env.Alone(t, refserver.Options{})
	x.Create(testenv.NewSecret(x.Platform, testenv.DatabaseSecret, "password", "opens nothing"), x.Server)
	x.CreateTeamResources()
	outside := x.Namespace("outside", nil)
	written := func(text string) string { return strings.ReplaceAll(text, "OUTSIDE", outside) }
	x.Create(testenv.NewBackupStore(x.Tenant))
	for _, manifest := range healthy {
		o := parse(x, written(manifest))
		x.Create(o)
		deleteAfterTest(t, x, o)
	}
	kubectl(t, `patch -n %s prometheus/all alertmanager/all --subresource=status --type=merge -p '{"status":{"availableReplicas":1}}'`, x.Platform)
	x.Eventually(func() string { return x.Field(parse(x, healthy[4]), "{.status.availableReplicas}") }).Should(Equal("1"))
	for _, namespace := range []string{x.Platform, x.Tenant} {
		x.Eventually(func() int { _, _, code := shell(t, "kubectl terdut status -n "+namespace); return code }).WithPolling(2 * time.Second).Should(BeZero())
		x.Eventually(func() string { return x.Field(parse(x, healthy[3]), "{.status.availableReplicas}") }).Should(Equal("1"))
		x.Expect(terdut(t, nil, 0, "doctor -n %s", namespace)).To(HavePrefix("0 findings"))
	}
	x.Eventually(func() int { _, _, code := shell(t, "kubectl terdut status app/fine"); return code }).WithPolling(2 * time.Second).Should(BeZero())
	// The output also includes the resources that earlier tests have left.
	everywhere, _, _ := shell(t, "kubectl terdut doctor -A")
	x.Expect(everywhere).To(MatchRegexp(`(?m)^onCall +an Alertmanager +yes `))
	x.Expect(everywhere).NotTo(ContainSubstring("App fine"))

	// plan reads the operator's flags from its Deployment. That is checked here because only this test creates such a
	// Deployment.
	var plans []prediction
	terdut(t, &plans, 0, "plan -f %s", write(t, application(x.Tenant, "old", "database: {backup: {enabled: false}}")))
	x.Expect(plans).To(ConsistOf(And(HaveField("Unseen", BeEmpty()), HaveField("Effects", ContainElement(ContainSubstring("old-db is restarted: the database is no longer backed up"))))))

	plant(t, x, application(x.Tenant, "warned", "tier: development, database: {antiAffinity: Required}"))
	x.Eventually(func() (string, error) {
		stdout, stderr, code := shell(t, "kubectl terdut doctor -o json -n "+x.Tenant)
		if code != 0 {
			return "", fmt.Errorf("exit code %d: %s", code, stdout)
		}
		return stderr, nil
	}).WithPolling(2*time.Second).Should(
		ContainSubstring("advice: Application %s/warned: spec.database.antiAffinity has no effect", x.Tenant), "a warning is no finding")

	t.Cleanup(func() { x.Expect(env.InstallCRDs("metrics.k8s.io_*")).To(Succeed()) })
	for _, m := range mistakes {
		for manifest := range strings.SplitSeq(written(m.manifest), "\n---\n") {
			plant(t, x, manifest)
		}
	}
	// Trigger a reconcile instead of waiting for the resync. The operator does not watch NetworkPolicies that lack its
	// label.
	x.Wake(parse(x, "{apiVersion: tendtech.io/v1alpha1, kind: App, metadata: {name: fine}}"))
	found := map[string]finding{}
	missing := func() (names []string) {
		var all []finding
		terdut(t, &all, 2, "doctor -A")
		clear(found)
		for name, m := range mistakes {
			resource := parse(x, "a: "+written(m.resource)).Object["a"]
			i := slices.IndexFunc(all, func(f finding) bool { return f.Resource == resource && strings.Contains(f.Problem, m.problem) })
			if i < 0 {
				names = append(names, name)
				continue
			}
			found[name] = all[i]
		}
		return names
	}
	x.Eventually(missing).WithPolling(2 * time.Second).Should(BeEmpty())
	x.Expect(terdut(t, nil, 2, "doctor -n tend-app-fine")).To(ContainSubstring("App fine\n  ForeignPolicy"))
	for name, f := range found {
		// Skip `kubectl logs`, which needs a kubelet.
		if !strings.Contains(f.Command, " logs ") {
			stdout, stderr, code := shell(t, f.Command)
			x.Expect(code).To(BeZero(), "%s: %s\n%s%s", name, f.Command, stdout, stderr)
		}
	}
	x.Eventually(missing).WithPolling(2 * time.Second).Should(ContainElements(mended))
}

// plant creates or patches the object in a manifest, or deletes it if the manifest has `spec: null`. A created
// object is deleted when the test ends.
func plant(t *testing.T, x *testenv.Install, manifest string) {
	t.Helper()
	o := parse(x, manifest)
	patch, err := json.Marshal(o.Object)
	x.Expect(err).NotTo(HaveOccurred())
	if spec, found := o.Object["spec"]; found && spec == nil {
		x.Delete(o)
		return
	}
	if err = env.Admin.Patch(t.Context(), o.DeepCopy(), client.RawPatch(types.MergePatchType, patch)); apierrors.IsNotFound(err) {
		err = env.Admin.Create(t.Context(), o)
		deleteAfterTest(t, x, o)
	}
	x.Expect(err).NotTo(HaveOccurred(), manifest)
}

func deleteAfterTest(t *testing.T, x *testenv.Install, o client.Object) {
	t.Cleanup(func() { x.Expect(client.IgnoreNotFound(env.Admin.Delete(context.Background(), o))).To(Succeed()) })
}
