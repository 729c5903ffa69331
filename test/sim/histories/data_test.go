package histories

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"regexp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

const (
	// lag is how long storage and other operators take to report a change.
	lag = 4 * time.Second
	// tooLarge is a size to which no volume can be expanded.
	tooLarge = "10Ti"
	// databaseClaim holds the data of the database.
	databaseClaim = "PersistentVolumeClaim shop-db-1"
	// annotationData on databaseClaim stands for its content: it names the data, and survives a restore.
	annotationData = "example.com/data"
)

// syncClaim binds, expands and releases a claim.
func (c *cluster) syncClaim(o *unstructured.Unstructured) {
	size := field[string](o, "spec", "resources", "requests", "storage")
	bound := field[string](o, "status", "phase") == "Bound"
	status := map[string]any{"phase": "Bound", "capacity": map[string]any{"storage": size}}
	switch {
	case o.GetDeletionTimestamp() != nil:
		if !c.isMounted(o) {
			c.world.Erase(world.IDOf(o))
		}
		return
	case !bound && (c.conditions.Has(slowStorage) && isOurs(o) || !c.noticed(lag, o.GetUID())):
		status = map[string]any{"phase": "Pending"}
	case !bound:
		c.update(o, cmp.Or(field[string](o, "spec", "volumeName"), "pv-"+string(o.GetUID())), "spec", "volumeName")
	case requested(o) != capacity(o) && !c.noticed(lag, o.GetUID(), o.GetGeneration()):
		return
	case requested(o) != capacity(o) && size == tooLarge:
		status["capacity"] = field[any](o, "status", "capacity")
		status["allocatedResources"] = map[string]any{"storage": size}
		status["allocatedResourceStatuses"] = map[string]any{"storage": "ControllerResizeInfeasible"}
	}
	c.world.SetStatus(world.IDOf(o), status)
}

func (c *cluster) isMounted(claim *unstructured.Unstructured) bool {
	return slices.ContainsFunc(c.pods, func(p *pod) bool { return p.runs() && names(p.spec, "PersistentVolumeClaim "+claim.GetName()) })
}

// insertFor creates an object that another one controls, unless its name is taken.
func (c *cluster) insertFor(owner, o *unstructured.Unstructured) {
	if c.world.Object(world.IDOf(o)) == nil {
		o.SetOwnerReferences([]metav1.OwnerReference{*metav1.NewControllerRef(owner, owner.GroupVersionKind())})
		c.world.Insert(o)
	}
}

// adopt makes an object without owners, such as a restored one, the child of another. The object may be nil.
func (c *cluster) adopt(owner, o *unstructured.Unstructured) {
	if o != nil && len(o.GetOwnerReferences()) == 0 {
		c.update(o, []any{content(metav1.NewControllerRef(owner, owner.GroupVersionKind()))}, "metadata", "ownerReferences")
	}
}

// serveCredentials keeps the Secret of a database or a queue.
func (c *cluster) serveCredentials(owner *unstructured.Unstructured, name, key string, labels map[string]string) {
	if existing := c.find("Secret " + name); existing != nil {
		c.adopt(owner, existing)
		return
	}
	secret := object("v1", "Secret", c.id("Secret", name))
	secret.SetLabels(labels)
	uri := fmt.Sprintf("service://app:%s@%s", owner.GetUID(), owner.GetName())
	encoded := base64.StdEncoding.EncodeToString([]byte(uri))
	secret.Object["data"] = map[string]any{key: encoded, "password": encoded}
	c.insertFor(owner, secret)
}

var postgresMajor = regexp.MustCompile(`:(\d+)`)

// syncDatabase is CloudNativePG. After a change of the spec, its status describes the previous one for a while.
func (c *cluster) syncDatabase(o *unstructured.Unstructured) {
	if !c.noticed(time.Second, o.GetUID()) {
		return
	}
	if o.GetName() == drillCopy {
		c.syncDrillCopy(o)
		return
	}
	name := o.GetName()
	own := map[string]string{"cnpg.io/cluster": name}
	c.serveCredentials(o, name+"-app", "uri", own)
	c.insertFor(o, object("v1", "ServiceAccount", c.id("ServiceAccount", name)))
	c.adopt(o, c.find(databaseClaim))
	if c.find(databaseClaim) == nil {
		claim := object("v1", "PersistentVolumeClaim", c.id("", name+"-1"))
		claim.SetLabels(own)
		claim.SetAnnotations(map[string]string{annotationData: "data-" + string(o.GetUID())})
		claim.Object["spec"] = map[string]any{"resources": map[string]any{"requests": map[string]any{"storage": "10Gi"}}}
		c.insertFor(o, claim)
	}
	hibernates := o.GetAnnotations()[cnpg.AnnotationHibernation] == "on"
	if !c.noticed(lag, o.GetUID(), o.GetGeneration(), hibernates) {
		return
	}
	image := field[string](o, "spec", "imageName")
	major := int64(atoi(postgresMajor.FindStringSubmatch(image)[1]))
	instances := field[int64](o, "spec", "instances")
	conditions := areTrue(0, "Ready")
	if archiveOf(o) != "" {
		conditions = areTrue(0, "Ready", "ContinuousArchiving", "LastBackupSucceeded")
	}
	var healthy []any
	if hibernates {
		conditions = append(conditions, areTrue(0, cnpg.AnnotationHibernation)...)
	} else {
		for i := range instances {
			healthy = append(healthy, fmt.Sprint(name, "-", i+1))
		}
	}
	c.world.SetStatus(world.IDOf(o), map[string]any{
		"phase": "Cluster in healthy state", "conditions": conditions, "currentPrimary": name + "-1", "targetPrimary": name + "-1",
		"instances": instances, "readyInstances": int64(len(healthy)), "instancesStatus": map[string]any{"healthy": healthy},
		"image": image, "pgDataImageInfo": map[string]any{"image": image, "majorVersion": major},
	})
}

// archiveOf returns the folder that a Cluster archives into, or "". The Cluster may be nil.
func archiveOf(database *unstructured.Unstructured) string {
	for _, item := range field[[]any](database, "spec", "plugins") {
		plugin := &unstructured.Unstructured{Object: item.(map[string]any)}
		if field[bool](plugin, "isWALArchiver") && field[any](plugin, "enabled") != false {
			return cmp.Or(field[string](plugin, "parameters", "serverName"), database.GetName())
		}
	}
	return ""
}

// areTrue returns conditions.
func areTrue(generation int64, types ...string) (conditions []any) {
	for _, t := range types {
		conditions = append(conditions, map[string]any{
			"type": t, "status": "True", "reason": "Done", "message": "",
			"observedGeneration": generation, "lastTransitionTime": "2000-01-01T00:00:00Z",
		})
	}
	return conditions
}

func (c *cluster) syncExtensions(o *unstructured.Unstructured) {
	c.world.SetStatus(world.IDOf(o), map[string]any{"applied": true, "observedGeneration": o.GetGeneration()})
}

// syncBackup completes a backup, and records it in the store.
func (c *cluster) syncBackup(o *unstructured.Unstructured) {
	store := c.find("ObjectStore " + settings.BackupStore)
	archive := archiveOf(c.find("Cluster shop-db"))
	if store == nil || archive == "" || field[string](o, "status", "phase") != "" {
		return
	}
	windows := map[string]any{}
	if known := field[map[string]any](store, "status", "serverRecoveryWindow"); known != nil {
		windows = runtime.DeepCopyJSON(known)
	}
	now := time.Now().UTC().Format(time.RFC3339)
	windows[archive] = map[string]any{"firstRecoverabilityPoint": now, "lastSuccessfulBackupTime": now}
	c.world.SetStatus(world.IDOf(store), map[string]any{"serverRecoveryWindow": windows})
	c.world.SetStatus(world.IDOf(o), map[string]any{"phase": "completed"})
}

// syncQueue is the operator of RabbitMQ.
func (c *cluster) syncQueue(o *unstructured.Unstructured) {
	c.serveCredentials(o, o.GetName()+"-default-user", "connection_string", nil)
	if c.noticed(lag, o.GetUID(), o.GetGeneration()) {
		c.world.SetStatus(world.IDOf(o), map[string]any{
			"observedGeneration": o.GetGeneration(), "conditions": areTrue(0, "AllReplicasReady", "ReconcileSuccess"),
		})
	}
}

// syncFailover gives a highly available cache its servers and Sentinels.
func (c *cluster) syncFailover(o *unstructured.Unstructured) {
	if o.GetDeletionTimestamp() != nil { // a StatefulSet that is being deleted replaces no pod
		return
	}
	for i, role := range []string{"master", "slave", "slave", "", "", ""} {
		member := object("v1", "Pod", c.id("Pod", fmt.Sprint("rf-", o.GetName(), "-", i)))
		member.SetLabels(map[string]string{spec.LabelFailover: o.GetName(), "redisfailovers-role": role})
		member.Object["status"] = map[string]any{"conditions": []any{map[string]any{"type": "Ready", "status": "True"}}}
		c.insertFor(o, member)
	}
}

// syncIngress is the controller of each class, and cert-manager.
func (c *cluster) syncIngress(o *unstructured.Unstructured) {
	c.world.SetStatus(world.IDOf(o), map[string]any{"loadBalancer": map[string]any{"ingress": []any{map[string]any{"ip": "192.0.2.1"}}}})
	secret := steward.CertificateSecretName(o.GetName())
	if o.GetAnnotations()["cert-manager.io/cluster-issuer"] != "" && c.find("Secret "+secret) == nil {
		c.create(object("v1", "Secret", c.id("", secret)))
	}
}

func (c *cluster) syncRoute(o *unstructured.Unstructured) {
	c.world.SetStatus(world.IDOf(o), map[string]any{"parents": []any{map[string]any{
		"parentRef": field[[]any](o, "spec", "parentRefs")[0], "controllerName": "example.com/gateways",
		"conditions": areTrue(o.GetGeneration(), "Accepted", "ResolvedRefs"),
	}}})
}
