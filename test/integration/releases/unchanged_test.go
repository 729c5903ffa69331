//go:build integration

package releases_test

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/google/go-cmp/cmp"
	. "github.com/onsi/gomega"
	eventsv1 "k8s.io/api/events/v1"
	networkingv1 "k8s.io/api/networking/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

// leaving is part of the name of every object, in the cluster or on a server, whose deletion began before the upgrade.
const leaving = "leaving"

// isLeaving reports whether a server row belongs to an object whose deletion began before the upgrade. It also matches
// on the team ID, because version 0.2 names a team's service account after that ID.
func (u upgrade) isLeaving(row string) bool {
	team := u.stored.Cluster["/registry/"+v1alpha1.Domain+"/terdutteams/payments/"+leaving]
	isAccount := strings.Contains(row, fmt.Sprint("terdut-team-", field(team, "status", "teamID"))) ||
		strings.Contains(row, "payments."+leaving+"-terdut-")
	// The team itself stays, because its manifest does not say Delete.
	return isAccount || (strings.Contains(row, leaving) && strings.Contains(row, "team_id:"))
}

// lost returns the paths of the fields that were changed or removed. Fields that were added to a map are ignored.
func lost(path string, before, after any) (paths []string) {
	was, isMap := before.(map[string]any)
	is, stillMap := after.(map[string]any)
	if !isMap || !stillMap {
		if reflect.DeepEqual(before, after) {
			return nil
		}
		return []string{path}
	}
	for name := range was {
		paths = append(paths, lost(path+"."+name, was[name], is[name])...)
	}
	return paths
}

func (u upgrade) definitionsKeepFields() {
	// Retry, because updated CRDs take a moment to become effective.
	u.eventually(func(_ *fixture, problem report) {
		for key, stored := range u.stored.Cluster.ofKind(append([]string{"AppClass"}, ourKinds...)...) {
			served := stored.DeepCopy()
			u.Expect(u.Admin.Get(u.t.Context(), client.ObjectKeyFromObject(stored), served)).To(Succeed())
			if paths := lost("", stored.Object, served.Object); len(paths) > 0 {
				problem("%s loses %v", key, paths)
			}
		}
	})
}

// resourcesCanBeRestored creates each resource again in a dry run. The API server validates a new object before it
// finds that the name is taken. The changelog gives the edits for the resources that are rejected.
func (u upgrade) resourcesCanBeRestored() {
	for key, stored := range u.stored.Cluster.ofKind(append([]string{"AppClass"}, ourKinds...)...) {
		saved := stored.DeepCopy()
		saved.SetResourceVersion("")
		want := metav1.StatusReasonAlreadyExists
		lacksNamespace := field(stored, "spec", "git") != nil && field(stored, "spec", "git", "namespace") == nil
		if lostDatabase(stored) || lacksNamespace {
			want = metav1.StatusReasonInvalid
		}
		err := u.Admin.Create(u.t.Context(), saved, client.DryRunAll)
		u.Expect(apierrors.ReasonForError(err)).To(Equal(want), "%s: %v", key, err)
	}
}

func (u upgrade) pendingDeletionsEnd() {
	u.Expect(u.stored.Cluster).To(HaveKey(ContainSubstring(leaving)))
	u.eventually(func(now *fixture, problem report) {
		for key, o := range now.Cluster {
			if strings.Contains(key, leaving) {
				problem("%s exists: %s", key, readyMessage(o))
			}
		}
		for key, row := range now.rows() {
			if u.isLeaving(row) {
				problem("%s exists", key)
			}
		}
	})
}

// readyMessage returns the message of the Ready condition, or "".
func readyMessage(o *unstructured.Unstructured) any {
	conditions, _ := field(o, "status", "conditions").([]any)
	for _, condition := range conditions {
		if c, _ := condition.(map[string]any); c["type"] == "Ready" {
			return c["message"]
		}
	}
	return ""
}

// rows returns the rows of all servers as text, by server/table/ID.
func (f *fixture) rows() map[string]string {
	rows := map[string]string{}
	for server, tables := range f.Servers {
		for name, table := range tables {
			for id, row := range table.Rows {
				rows[fmt.Sprintf("%s/%s/%d", server, name, id)] = fmt.Sprint(row)
			}
		}
	}
	return rows
}

// secretsAreApplied checks that the credential fields of the key Secrets are owned only by the operator's field
// manager, through server-side apply.
func (u upgrade) secretsAreApplied() {
	u.eventually(func(now *fixture, problem report) {
		for key, o := range now.keySecrets() {
			var managers []string
			for _, m := range o.GetManagedFields() {
				if fields := m.FieldsV1.String(); strings.Contains(fields, `"f:key"`) || strings.Contains(fields, `"f:password"`) {
					managers = append(managers, m.Manager+" "+string(m.Operation))
				}
			}
			if !slices.Equal(managers, []string{v1alpha1.ManagedBy + " " + string(metav1.ManagedFieldsOperationApply)}) {
				problem("%s is managed by %q", key, managers)
			}
		}
	})
}

// keySecrets returns the Secrets in which the operator stores keys for the resources of the terdut module.
func (f *fixture) keySecrets() objects {
	secrets := f.Cluster.ofKind("Secret")
	maps.DeleteFunc(secrets, func(_ string, o *unstructured.Unstructured) bool {
		return o.GetLabels()[v1alpha1.LabelCredentials] == ""
	})
	for _, o := range f.Cluster.ofKind("TerdutServer", "TerdutAlertSource") {
		if secret := f.Cluster[secretOf(o)]; secret != nil && !lostDatabase(o) {
			secrets[secretOf(o)] = secret
		}
	}
	return secrets
}

// secretOf returns the etcd key of the Secret referenced in the status of a TerdutServer or TerdutAlertSource.
func secretOf(o *unstructured.Unstructured) string {
	ref := "webhookURLSecretRef"
	if o.GetKind() == "TerdutServer" {
		ref = "operatorCredentialsSecretRef"
	}
	return fmt.Sprintf("/registry/secrets/%s/%s", o.GetNamespace(), field(o, "status", ref, "name"))
}

// obsolete reports whether an etcd key belongs to a Secret that only version 0.1 used.
func obsolete(key string) bool {
	return strings.HasSuffix(key, "-database-hmac") || strings.HasSuffix(key, "-operator-credentials-next")
}

func (u upgrade) obsoleteSecretsAreRemoved() {
	u.eventually(func(now *fixture, problem report) {
		for key, o := range now.Cluster {
			// The operator does not clean up the Secrets of a stalled server.
			if obsolete(key) && !slices.ContainsFunc(now.Cluster.owners(o), lostDatabase) {
				problem("%s exists", key)
			}
		}
	})
}

// neverNew lists the kinds that an upgrade must never create, because a new object would mean a new key, new pods or an
// empty data store. The exceptions are the Job that backs up generated keys, and the record of a kept team.
var neverNew = []string{"Secret", "Deployment", "Job", "Cluster", "Backup", "RabbitmqCluster", "RedisFailover", "PersistentVolumeClaim"}

func (u upgrade) clusterIsUnchanged() {
	now := u.current().Cluster
	for key, before := range u.stored.Cluster {
		switch after := now[key]; {
		case obsolete(key) || key == blocksDrains || strings.Contains(key, leaving):
		case slices.Contains(before.GetFinalizers(), metav1.FinalizerDeleteDependents):
			// The earlier version had already started deleting this object.
		case after == nil || after.GetUID() != before.GetUID():
			u.t.Errorf("%s was deleted", key)
		default:
			if diff := u.change(before, after); diff != "" {
				u.t.Errorf("%s has changed: %s", key, diff)
			}
		}
	}
	for key := range now.ofKind(neverNew...) {
		backsUpKeys := now[key].GetKind() == "Job" && strings.HasSuffix(key, ".keys")
		if u.stored.Cluster[key] == nil && !backsUpKeys && !strings.Contains(key, "-kept-team-") {
			u.t.Errorf("%s is new", key)
		}
	}
}

// change describes the changes to an object that no upgrade is allowed to make. It returns "" if there are none.
// onlyListedChangesHappen checks the other fields of pod templates and data objects.
func (u upgrade) change(before, after *unstructured.Unstructured) string {
	switch before.GetKind() {
	case "Deployment":
		return difference(before, after, "spec.replicas", "spec.selector")
	case "CronJob":
		// Apart from its image, the template may change, because that does not interrupt a running Job.
		return difference(before, after, "spec.schedule", "spec.timeZone", "spec.suspend") + cmp.Diff(u.image(before), u.image(after))
	case "PrometheusRule":
		// Alert rules may change, because that does not restart anything.
		return ""
	case "AlertmanagerConfig":
		return difference(u.upgradedRoute(before), after, "spec")
	case "TerdutTeam", "TerdutEscalationRule":
		before = u.withSafePolicy(before)
	case "ControllerRevision":
		return difference(before, after, "data", "revision", "metadata.annotations")
	case "Ingress":
		return difference(before, after, "spec", "metadata.annotations")
	case "NetworkPolicy":
		if admitsEveryNamespace(u.policy(before)) {
			// cachePoliciesAreClosed checks the policy that replaces this one.
			return ""
		}
		before = u.admittingCommands(before)
	case "AppProject":
		if u.name == "0.2" {
			// The only allowed change is that ReplicaSet is added to the whitelist.
			before = before.DeepCopy()
			kinds, _ := field(before, "spec", "namespaceResourceWhitelist").([]any)
			kinds = append(kinds, map[string]any{"group": "apps", "kind": "ReplicaSet"})
			u.Expect(unstructured.SetNestedSlice(before.Object, kinds, "spec", "namespaceResourceWhitelist")).To(Succeed())
		}
		return difference(before, after, "spec")
	case "Cluster", "RabbitmqCluster", "RedisFailover":
		return difference(u.pinnedLike(before, after), after, identityOfData...)
	}
	if u.keptAnEdit(before.GetName()) && before.GetKind() == "Application" {
		before = before.DeepCopy()
		u.Expect(unstructured.SetNestedField(before.Object, "registry.example.com/forced:1", "status", "revision", "image")).To(Succeed())
	}
	var paths []string
	for _, path := range keptFields {
		names := strings.Split(path, ".")
		paths = append(paths, lost(path, field(before, names...), field(after, names...))...)
	}
	for _, name := range recordsOfData {
		if record := field(before, "status", name); record != nil && before.GetKind() == "Application" {
			paths = append(paths, lost("status."+name, record, field(after, "status", name))...)
		}
	}
	return strings.Join(paths, ", ")
}

// upgradedRoute returns a stored AlertmanagerConfig with the only allowed changes to its route: a repeat interval and,
// for fixtures before 0.4, a namespace matcher.
func (u upgrade) upgradedRoute(stored *unstructured.Unstructured) *unstructured.Unstructured {
	config := stored.DeepCopy()
	u.Expect(unstructured.SetNestedField(config.Object, "1h", "spec", "route", "repeatInterval")).To(Succeed())
	if u.name != "0.2" && u.name != "0.3" {
		return config
	}
	matchers, _ := field(config, "spec", "route", "matchers").([]any)
	matchers = append(matchers, map[string]any{"name": "namespace", "matchType": "=", "value": config.GetNamespace()})
	u.Expect(unstructured.SetNestedSlice(config.Object, matchers, "spec", "route", "matchers")).To(Succeed())
	return config
}

// withSafePolicy returns a stored team or rule with the deletion policy that it should have after the upgrade.
func (u upgrade) withSafePolicy(stored *unstructured.Unstructured) *unstructured.Unstructured {
	if saysDelete(stored) {
		return stored
	}
	kept := stored.DeepCopy()
	u.Expect(unstructured.SetNestedField(kept.Object, "Orphan", "spec", "deletionPolicy")).To(Succeed())
	return kept
}

// pinnedLike returns a stored Cluster with the image that it ran instead of its catalog, if the upgrade has pinned it.
func (u upgrade) pinnedLike(before, after *unstructured.Unstructured) *unstructured.Unstructured {
	if !isPinned(before, after) {
		return before
	}
	pinned := before.DeepCopy()
	unstructured.RemoveNestedField(pinned.Object, "spec", "imageCatalogRef")
	u.Expect(unstructured.SetNestedField(pinned.Object, field(before, "status", "image"), "spec", "imageName")).To(Succeed())
	return pinned
}

// isPinned reports whether the upgrade has replaced a Cluster's reference to an image catalog.
func isPinned(before, after *unstructured.Unstructured) bool {
	return field(before, "spec", "imageCatalogRef") != nil && field(after, "spec", "imageCatalogRef") == nil
}

// admittingCommands returns a stored NetworkPolicy as it should look after the upgrade. A cache's policy gains one
// peer, after the workload's peer, that selects the Application's other pods by their process-of label.
func (u upgrade) admittingCommands(stored *unstructured.Unstructured) *unstructured.Unstructured {
	app, isOfCache := strings.CutSuffix(stored.GetName(), "-cache")
	if !isOfCache {
		return stored
	}
	policy := u.policy(stored)
	own := metav1.LabelSelectorRequirement{Key: steward.LabelProcessOf, Operator: metav1.LabelSelectorOpIn, Values: []string{app}}
	selector := &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{own}}
	processes := networkingv1.NetworkPolicyPeer{PodSelector: selector}
	from := &policy.Spec.Ingress[0].From
	if !slices.ContainsFunc(*from, func(p networkingv1.NetworkPolicyPeer) bool { return reflect.DeepEqual(p, processes) }) {
		*from = slices.Insert(*from, 1, processes)
	}
	admitting := &unstructured.Unstructured{}
	u.Expect(convert(policy, admitting)).To(Succeed())
	return admitting
}

var (
	// keptFields lists the fields that must not change, for kinds that have no special case in the change method.
	keptFields = []string{"spec", "data", "status.teamID", "status.switchID", "status.integrationID", "status.webhookURLSecretRef",
		"status.promotion"}
	// identityOfData lists the fields that determine the data, backups and program of a database, queue or cache.
	identityOfData = []string{"spec.bootstrap", "spec.externalClusters", "spec.plugins", "spec.storage", "spec.instances",
		"spec.imageName", "spec.imageCatalogRef", "spec.image", "spec.persistence", "spec.replicas", "spec.redis.image",
		"spec.redis.storage"}
	// recordsOfData lists the Application status fields that record which data must be protected and which can be
	// restored. Version 0.2 had none of them.
	recordsOfData = []string{"database", "protected", "volume", "backup", "drill", "revision"}
)

// difference returns a diff of the given fields of two objects, or "" if they are equal. Unlike lost, it also reports
// added fields.
func difference(before, after *unstructured.Unstructured, paths ...string) string {
	all := ""
	for _, path := range paths {
		names := strings.Split(path, ".")
		if diff := cmp.Diff(field(before, names...), field(after, names...)); diff != "" {
			all += path + " (-stored +now):\n" + diff
		}
	}
	return all
}

// serversAreUnchanged compares all server rows with the fixture. This also proves that keys in their grace period still
// work.
func (u upgrade) serversAreUnchanged() {
	want := u.stored.rows()
	maps.DeleteFunc(want, func(_, row string) bool { return u.isLeaving(row) })
	now := u.current()
	if diff := cmp.Diff(want, now.rows()); diff != "" {
		u.t.Errorf("rows (-stored +now):\n%s", diff)
	}
	for server, tables := range u.stored.Servers {
		for name, table := range tables {
			if created := now.Servers[server][name].Last - table.Last; created != 0 {
				u.t.Errorf("%d %s were created on server %s", created, name, server)
			}
		}
	}
}

// noDriftIsReported checks that the upgrade causes no drift Events. The exceptions are the database that was repaired
// manually and the edit that version 0.7 kept, where the drift is real.
func (u upgrade) noDriftIsReported() {
	events := &eventsv1.EventList{}
	u.Expect(u.Admin.List(u.t.Context(), events)).To(Succeed())
	aboutDeletion := func(e eventsv1.Event) bool { return e.Regarding.Name == leaving }
	u.Expect(slices.ContainsFunc(events.Items, aboutDeletion)).To(BeTrue(), "the Events of the operator are recorded")
	for _, e := range events.Items {
		drift := strings.Contains(e.Reason, "Drift") || e.Reason == v1alpha1.EventFieldConflict
		repair := e.Regarding.Name == "repaired" && e.Reason == "InfrastructureDriftDetected"
		if drift && !repair && !u.keptAnEdit(e.Regarding.Name) {
			u.t.Errorf("%s %s: %s: %s", e.Regarding.Kind, e.Regarding.Name, e.Reason, e.Note)
		}
	}
}

// noWarningIsRepeated checks that no Event is emitted for a warning that was already in the stored status.
func (u upgrade) noWarningIsRepeated() {
	u.Expect(fmt.Sprint(field(u.stored.Cluster[drilling], "status"))).To(ContainSubstring("; warning: "))
	events := &eventsv1.EventList{}
	u.Expect(u.Admin.List(u.t.Context(), events)).To(Succeed())
	for _, e := range events.Items {
		if e.Reason == steward.EventSpecWarning {
			stored := u.stored.Cluster[applications+e.Regarding.Namespace+"/"+e.Regarding.Name]
			u.Expect(fmt.Sprint(field(stored, "status"))).NotTo(ContainSubstring(e.Note))
		}
	}
}

// saysDelete reports whether the manifest of a team or rule has the deletion policy Delete. Those are in teams.yaml.
func saysDelete(o *unstructured.Unstructured) bool {
	return o.GetName() == "interns" || o.GetName() == "festival"
}
