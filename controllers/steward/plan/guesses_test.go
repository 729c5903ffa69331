package plan_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/plan"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
)

// TestGuesses runs a plan as a user who can read only the Application, so the plan must make assumptions about the
// cluster. Every change that depends on an assumption must be listed in want.
func TestGuesses(t *testing.T) {
	const (
		web        = stewardtest.Web
		routed     = web + "route: {hostnames: [a.example.com]}"
		renamed    = "route: {hostnames: [b.example.com]}"
		volume     = "volume: {storage: 1Gi, paths: {a: /a}}"
		backups    = ", if the cluster is configured to back up databases"
		gateway    = ", if routes in this cluster use a Gateway, not an Ingress"
		annotated  = web + "route: {hostnames: [a.example.com], annotations: {login: staff}}"
		permits    = ", if the cluster uses Ingresses and permits the route's annotations"
		hasIngress = "{children: [Ingress shop], conditions: [{type: RouteReady, status: 'True', observedGeneration: 1}]}"
		peers      = ", if the site settings list the network peers that must reach isolated pods"
		backsUp    = "conditions: [{type: BackupReady, status: 'True', reason: Ready}]"
		lacksStore = "conditions: [{type: BackupReady, status: 'False', reason: NoBackupStore}]"
		isolated   = "conditions: [{type: NetworkReady, status: 'True', reason: Ready}]"
	)
	type rows = map[string]string
	for name, c := range map[string]struct {
		stored, status, edit string
		settings             *plan.Settings
		want                 rows
	}{
		"a new Application": {
			edit: routed + "\ndatabase: {}",
			want: rows{"ScheduledBackup shop-db": "created" + backups, "HTTPRoute shop": "created" + gateway, "Cluster shop-db": "created"},
		},
		"the settings are known": {
			edit: routed + "\ndatabase: {}", settings: &plan.Settings{},
			want: rows{"ScheduledBackup shop-db": "", "HTTPRoute shop": "stalled"},
		},
		"a new image": {
			stored: routed + "\ndatabase: {}", edit: "workload: {image: 'shop:2'}",
			want: rows{"Deployment shop": "restarted"},
		},
		"the status shows backups": {
			stored: "database: {}", status: backsUp, edit: "database: {backup: {schedule: '@hourly'}}",
			want: rows{"ScheduledBackup shop-db": "changed"},
		},
		"the status shows no store": {
			stored: "database: {}", status: lacksStore, edit: "database: {backup: {schedule: '@hourly'}}",
			want: rows{"ScheduledBackup shop-db": ""},
		},
		"backups of a volume": {
			stored: web + volume, edit: "volume: {backup: {}}",
			want: rows{
				"CronJob shop.backup": "created, if the cluster is configured to back up volumes",
				"PrometheusRule shop": "changed",
			},
		},
		"the status shows an Ingress": {
			stored: routed, status: "children: [Ingress shop]", edit: renamed,
			want: rows{"Ingress shop": "changed", "HTTPRoute shop": ""},
		},
		"the status shows an HTTPRoute and a Probe": {
			stored: routed, status: "children: [HTTPRoute shop, Probe shop.route]", edit: renamed,
			want: rows{"HTTPRoute shop": "changed", "Probe shop.route": "changed, if the cluster is configured to probe the new hostnames"},
		},
		"the spec names the kind of route": {
			edit: web + "route: {hostnames: [a.example.com], gateway: {name: own}}",
			want: rows{"HTTPRoute shop": "created"},
		},
		"a new route with annotations": {
			edit: annotated,
			want: rows{"Ingress shop": "created" + permits},
		},
		"the status shows that the key is permitted": {
			stored: annotated, status: hasIngress, edit: "route: {annotations: {login: all}}",
			want: rows{"Ingress shop": "changed"},
		},
		"another key": {
			stored: annotated, status: hasIngress, edit: "route: {annotations: {allow: office}}",
			want: rows{"Ingress shop": "changed" + permits},
		},
		"the status shows that annotations have no Ingress": {
			stored: routed, status: "children: [HTTPRoute shop]", edit: "route: {annotations: {login: staff}}",
			want: rows{"HTTPRoute shop": "stalled", "Ingress shop": ""},
		},
		"isolation": {
			stored: web, edit: "network: {}",
			want: rows{"NetworkPolicy shop.workload": "created" + peers, "NetworkPolicy shop.processes": "created" + peers},
		},
		"the status shows the peers": {
			stored: web + "network: {}", status: isolated, edit: "workers: [{name: mail}]",
			want: rows{"Deployment shop-mail": "created"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := stewardtest.New(t, c.stored)
			f.App.Status = *objects.Parse[v1alpha1.ApplicationStatus](t, c.status)
			f.App.Status.Effective = spec.Effective(f.App)
			stored := f.App.DeepCopy()
			if c.stored == "" {
				stored = nil
			}
			f.Edit(c.edit)
			scheme := runtime.NewScheme()
			f.Expect(clientgoscheme.AddToScheme(scheme)).To(Succeed())
			f.Expect(v1alpha1.AddToScheme(scheme)).To(Succeed())

			all, err := plan.Preview(t.Context(), preview.NewCluster(nil, scheme, nil), c.settings, stored, f.App)
			f.Expect(err).NotTo(HaveOccurred())
			got := rows{}
			for _, change := range all {
				row := change.Kind + " " + change.Name
				got[row] = strings.Join(append([]string{string(change.Action)}, change.Assumes...), ", if ")
				if len(change.Assumes) > 0 {
					f.Expect(c.want).To(HaveKey(row), got[row])
				}
			}
			for row, want := range c.want {
				f.Expect(got[row]).To(Equal(want), "%s in %v", row, got)
			}
		})
	}
}
