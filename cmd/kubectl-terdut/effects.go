package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
)

// effect is what follows from the change of a field.
type effect struct {
	kind string
	// fields of the spec, with all that is below them.
	fields string
	// needs is a part that must be there before and after: else there is nothing to restart.
	needs string
	// to is the new value, if only one has the effect: gone is its removal, and "*" any other.
	to   string
	text string
}

// gone is how a value that is removed is printed.
const gone = "<nil>"

// effects are all that plan knows. test/envtest/plugin makes a change for each, and looks at what happens.
var effects = []effect{
	{"Application", "workload.image workload.command workload.args workload.env workload.envFrom workload.resources workload.imagePullSecrets workload.ports " +
		"workload.healthCheck workload.files workload.securityProfile", "workload", "", "restarts the pods"},
	{"Application", "database.type database.secretRef cache.type cache.secretRef queue.type queue.secretRef", "workload.injectCredentials", "", "restarts the pods"},
	{"Application", "workload.image", "", gone, "deletes the pods"},
	{"Application", "workload.replicas", "workload", "", "changes the number of pods"},
	{"Application", "scaling", "workload", "", "changes the limits of the autoscaler"},
	{"Application", "suspended", "", "", "stops or starts the pods and the database"},
	{"Application", "tier", "", "", "changes what the spec leaves open: pods, database instances, backups and alerts. New backups restart the database"},
	{"Application", "cache.size cache.evictionPolicy", "cache", "", "restarts the cache, which is empty then"},
	{"Application", "database.version", "database", "*", "upgrades PostgreSQL, which is down meanwhile"},
	{"Application", "database.size", "database", "", "restarts the database, one instance after the other"},
	{"Application", "database.backup.enabled", "database", "", "starts or stops backups, which restarts the database"},
	{"Application", "database.highAvailability", "database", "", "changes the number of database instances"},
	{"Application", "database.deletionPolicy queue.deletionPolicy", "", "Delete", "the data will be destroyed with its block or the Application"},
	{"Application", "queue.size", "queue", "", "restarts the queue, one instance after the other"},

	{"TerdutServer", "image resources imagePullSecrets nodeSelector tolerations affinity topologySpreadConstraints priorityClassName podLabels podAnnotations " +
		"args extraEnv extraVolumes extraVolumeMounts podSecurityContext containerSecurityContext networking.hostname networking.servicePort database sweeper " +
		"deadman notify oidc passwordLogin", "", "", "restarts the server: nobody is paged for about half a minute"},
	{"TerdutServer", "replicas", "", "0", "stops the server: nobody is paged"},
	{"TerdutAlertSource", "webhookSecretName", "", "", "moves URL and key to another Secret: change what reads the old one"},
	{"TerdutDeadmanSwitch", "name matcher timeout severity", "", "", "creates the switch anew, and its timer starts again"},

	{"App", "suspended", "", "", "stops or starts everything in the sandbox"},
}

// consequences adds what follows from the changed fields of a resource.
func consequences(ctx context.Context, c client.Client, live, after *unstructured.Unstructured, out *change) error {
	if live.GetAnnotations()[live.GroupVersionKind().Group+"/paused"] == "true" && len(out.Fields) > 0 {
		out.Effects = append(out.Effects, "it is paused: nothing happens before kubectl terdut resume")
	}
	changed := slices.DeleteFunc(slices.Clone(out.Fields), func(f field) bool { return spellsOutDefault(live, f) })
	for _, e := range effects {
		if e.kind == live.GetKind() && !slices.Contains(out.Effects, e.text) && slices.ContainsFunc(changed, e.follows) &&
			(e.needs == "" || managed(live, e.needs) && managed(after, e.needs)) {
			out.Effects = append(out.Effects, e.text)
		}
	}
	if live.GetKind() != "Application" {
		return nil
	}
	return errors.Join(
		dropped(ctx, c, live, after, out, "database", object("postgresql.cnpg.io/v1", "Cluster", live.GetNamespace(), steward.DatabaseName(live.GetName()))),
		dropped(ctx, c, live, after, out, "queue", object("rabbitmq.com/v1beta1", "RabbitmqCluster", live.GetNamespace(), steward.QueueName(live.GetName()))),
	)
}

// spellsOutDefault reports whether a change only adds or removes the value that the operator uses when the field is not set.
func spellsOutDefault(o *unstructured.Unstructured, f field) bool {
	unset, known := map[string]any{
		"spec.database.restartOnRotation": true, "spec.webhookSecretName": v1alpha1.WebhookSecretName(o.GetName()),
	}[f.Field]
	return known && cmp.Or(f.Before, unset) == cmp.Or(f.After, unset)
}

// follows reports whether the change of a field has the effect.
func (e effect) follows(f field) bool {
	return slices.ContainsFunc(strings.Fields(e.fields), func(name string) bool { return strings.HasPrefix(f.Field+".", "spec."+name+".") }) &&
		(e.to == "" || e.to == "*" && f.After != nil || e.to == fmt.Sprint(f.After))
}

// managed reports whether a spec has a part that the operator runs: not one that is false, or a service of your own.
func managed(o *unstructured.Unstructured, part string) bool {
	path := append([]string{"spec"}, strings.Split(part, ".")...)
	return at(o, path...) != nil && at(o, path...) != false && at(o, append(path, "secretRef")...) == nil
}

// dropped adds what happens to the data of a service that the new spec does not have any more. Its own annotation decides.
func dropped(ctx context.Context, c client.Client, live, after *unstructured.Unstructured, out *change, block string, data *unstructured.Unstructured) error {
	if !managed(live, block) || managed(after, block) {
		return nil
	}
	name := key(data.GetKind(), data.GetNamespace(), data.GetName())
	if err := c.Get(ctx, client.ObjectKeyFromObject(data), data); apierrors.IsNotFound(err) || meta.IsNoMatchError(err) {
		return nil
	} else if err != nil {
		return fmt.Errorf("read %s: %w", name, err)
	}
	what := " is kept with its data"
	if data.GetAnnotations()[steward.AnnotationDeletionPolicy] == string(steward.RetentionDelete) {
		what, out.Destroys = " is deleted", true
	}
	out.Effects = append(out.Effects, name+what)
	return nil
}

func object(apiVersion, kind, namespace, name string) *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	o.SetAPIVersion(apiVersion)
	o.SetKind(kind)
	o.SetNamespace(namespace)
	o.SetName(name)
	return o
}
