package oncall

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// actions maps the verb of each step to its implementation. An action does nothing if its target does not exist. This
// lets the test minimize a failing sequence of steps by removing any one of them.
var actions = map[string]func(r *run, args []string){
	// Actions on Kubernetes objects. The first argument is an object such as rule/ops, and the others are spec fields.
	"create": (*run).create,
	"edit":   (*run).edit,
	"delete": (*run).delete,
	"rotate": (*run).rotate,

	// Actions that an administrator performs directly on the terdut-server.
	"users":   (*run).addUsers,
	"make":    (*run).createManually,
	"remove":  (*run).deleteManually,
	"copy":    (*run).copyKey,
	"revoke":  (*run).revokeOperatorKeys,
	"lend":    (*run).provideAdminKey,
	"backup":  (*run).scheduleBackup,
	"restore": (*run).restoreBackup,
	"empty":   func(r *run, _ []string) { r.restore([]byte("{}")) },
	"detour":  (*run).startDetour,
	"return":  (*run).endDetour,
	// A downgraded server does not report created_at.
	"downgrade": func(r *run, _ []string) { r.server.SetCapabilities(refserver.Capabilities{Me: true}) },

	// Actions that inject faults or only let time pass.
	"down":    func(r *run, args []string) { r.faults.outage = args[0] },
	"up":      func(r *run, _ []string) { r.faults.outage = "" },
	"crash":   func(r *run, args []string) { r.faults.crashIn = countdown(atoi(args[0])) },
	"lose":    func(r *run, args []string) { r.faults.loseIn = countdown(atoi(args[0])) },
	"shuffle": func(r *run, args []string) { r.faults.order = rand.New(rand.NewPCG(uint64(atoi(args[0])), 0)) },
	"wait":    func(*run, []string) {},
}

var kinds = map[string]string{
	"server": serverKind, "team": teamKind, "rule": ruleKind, "switch": switchKind, "source": sourceKind, "secret": "Secret",
}

// firstUser is the user that the operator creates when it bootstraps a server. No escalation rule refers to this user.
const firstUser = "root"

// specTemplates contains the default spec for each kind. The placeholders are NAME for the resource's name, TEAM for
// its team, and PERSON for the user that an escalation rule pages.
var specTemplates = map[string]string{
	serverKind: `{database: {dsn: "postgres://terdut@db:5432/terdut"}, notify: {ntfyURL: "http://ntfy.invalid"},
		bootstrap: {firstUser: {username: ` + firstUser + `, email: root@example.com}}, allowedTeams: {namespaces: {from: All}}}`,
	teamKind:   `{serverRef: {namespace: ` + serverNamespace + `, name: terdut}, displayName: NAME}`,
	ruleKind:   `{teamRef: {name: TEAM}, levels: [{timeout: 5m, targets: [{kind: user, username: PERSON}]}]}`,
	switchKind: `{teamRef: {name: TEAM}, name: NAME, matcher: "alertname=Watchdog,of=NAME", timeout: 5m, severity: critical}`,
	sourceKind: `{teamRef: {name: TEAM}, name: NAME, kind: alertmanager}`,
}

// idOf returns the ID of an object such as rule/ops.
func idOf(object string) world.ID {
	kind, name, _ := strings.Cut(object, "/")
	id := world.ID{Kind: kinds[kind], NamespacedName: client.ObjectKey{Namespace: teamNamespace, Name: name}}
	if id.Kind == serverKind {
		id.Namespace = serverNamespace
	}
	return id
}

// create creates a resource from its spec template, with the remaining arguments as overrides. Resources named "dev"
// belong to the team "dev", and all others to the team "ops". The escalation rule named "ops" notifies Alice, the one
// named "dev" notifies Bob, and any other notifies Carol.
func (r *run) create(args []string) {
	id := idOf(args[0])
	if r.world.Object(id) != nil {
		return
	}
	team, person := "ops", "carol"
	switch id.Name {
	case "ops":
		person = "alice"
	case "dev":
		team, person = "dev", "bob"
	}
	o := &unstructured.Unstructured{}
	o.SetGroupVersionKind(v1alpha1.SchemeGroupVersion.WithKind(id.Kind))
	o.SetNamespace(id.Namespace)
	o.SetName(id.Name)
	spec := strings.NewReplacer("NAME", id.Name, "TEAM", team, "PERSON", person, "\t", " ").Replace(specTemplates[id.Kind])
	for _, fields := range []string{spec, "{" + strings.Join(args[1:], ", ") + "}"} {
		var parsed map[string]any
		must(yaml.Unmarshal([]byte(fields), &parsed))
		for name, value := range parsed {
			must(unstructured.SetNestedField(o.Object, value, "spec", name))
		}
	}
	must(r.user.Create(ctx, o))
	r.ledger.recordPolicy(args[0], args[1:])
}

func (r *run) edit(args []string) {
	r.ledger.recordPolicy(args[0], args[1:])
	r.patch(args[0], "spec: {"+strings.Join(args[1:], ", ")+"}")
}

// rotate sets the annotation that requests a key rotation, either on an alert source or, for the operator's own key, on
// the TerdutServer.
func (r *run) rotate(args []string) {
	r.patch(args[0], fmt.Sprintf("metadata: {annotations: {%s: '%d'}}", v1alpha1.AnnotationRotate, r.changes))
}

// patch applies a YAML merge patch, like `kubectl patch --type=merge`. It panics if the API server rejects the patch.
func (r *run) patch(object, merge string) {
	o := r.world.Object(idOf(object))
	if o == nil {
		return
	}
	data, err := yaml.YAMLToJSON([]byte(merge))
	must(err)
	must(r.user.Patch(ctx, o.DeepCopy(), client.RawPatch(types.MergePatchType, data)))
}

func (r *run) delete(args []string) {
	if o := r.world.Object(idOf(args[0])); o != nil {
		must(r.user.Delete(ctx, o.DeepCopy()))
	}
}

// writeSecret creates or replaces a user-managed Secret.
func (r *run) writeSecret(namespace, name string, data map[string]string) {
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}, StringData: data}
	must(client.IgnoreNotFound(r.user.Delete(ctx, secret)))
	must(r.user.Create(ctx, secret))
}

// scheduleBackup backs up the server's database. With an argument, the backup is delayed until the operator has made
// that many more writes to the server.
func (r *run) scheduleBackup(args []string) {
	if len(args) == 0 {
		r.backup()
		return
	}
	r.faults.backupIn = countdown(atoi(args[0]))
}

func (r *run) backup() {
	r.log("backup %d", len(r.backups)+1)
	backup, err := r.server.Backup()
	must(err)
	r.backups = append(r.backups, backup)
}

// restoreBackup restores the newest backup. An optional argument is the number of newer backups to skip.
func (r *run) restoreBackup(args []string) {
	newest := len(r.backups) - 1
	if len(args) > 0 {
		newest = max(newest-atoi(args[0]), 0)
	}
	r.restore(r.backups[newest])
}

// restore replaces the server's database with a backup. This takes five simulated seconds, during which the operator
// sends no requests.
func (r *run) restore(backup []byte) {
	sleep(5 * time.Second)
	must(r.server.Restore(backup))
	r.observed.bootstrapped = false
}

func atoi(text string) int {
	n, err := strconv.Atoi(text)
	must(err)
	return n
}
