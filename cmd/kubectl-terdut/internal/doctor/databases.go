package doctor

import (
	"context"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/decode"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// retainedDatabase is a CloudNativePG Cluster that is still running although no Application manages it. The operator
// kept it when it was removed from the spec or its Application was deleted.
type retainedDatabase struct {
	cluster *unstructured.Unstructured
	// users lists the kind and name of each object that uses the credentials of the database.
	users []string
	// mayHaveMoreUsers is true if the list of users may be incomplete, because some Applications or Deployments could
	// not be read.
	mayHaveMoreUsers bool
}

// secret returns a reference to the Secret that holds the credentials of the database.
func (d retainedDatabase) secret() kinds.Ref { return kinds.Secret.Named(d.cluster.GetName() + "-app") }

// readRetained finds the databases that the operator has retained and that are not hibernated. For each of them, it
// also finds the objects that use it.
func (s *cluster) readRetained(ctx context.Context, c client.Reader) error {
	for i := range s.others["Cluster"] {
		d := retainedDatabase{cluster: &s.others["Cluster"][i]}
		annotations := d.cluster.GetAnnotations()
		if annotations[steward.AnnotationRetained] == "" || annotations[cnpg.AnnotationHibernation] == "on" {
			continue
		}
		if err := s.findUsers(ctx, c, &d); err != nil {
			return err
		}
		s.retained = append(s.retained, d)
	}
	return nil
}

// findUsers records the Applications whose spec refers to the Secret of a retained database. The operator makes the
// same check before it deletes data. If there are no such Applications, findUsers checks the Deployments too: during a
// pending cutover or a rollback, pods still use a database that the spec no longer refers to.
func (s *cluster) findUsers(ctx context.Context, c client.Reader, d *retainedDatabase) error {
	namespace := d.cluster.GetNamespace()
	for _, r := range s.resources {
		if !r.Is(resource.Application) || r.Namespace != namespace || r.Object.GetDeletionTimestamp() != nil {
			continue
		}
		app := &steward.Application{}
		if err := decode.Readable(r.Object.Object, app); err != nil {
			return fmt.Errorf("read %s: %w", r.Key(), err)
		}
		if slices.Contains(spec.Sources(app), d.secret()) {
			d.users = append(d.users, "Application "+app.Name)
		}
	}
	if len(d.users) > 0 {
		return nil
	}
	deployments := &s.deployments
	var err error
	if s.isForbidden("Deployment") {
		deployments = &appsv1.DeploymentList{}
		err = c.List(ctx, deployments, client.InNamespace(namespace))
	}
	for i := range deployments.Items {
		o := &deployments.Items[i]
		if o.Namespace == namespace && slices.Contains(spec.SourcesOfPod(&o.Spec.Template.Spec), d.secret()) {
			d.users = append(d.users, "Deployment "+o.Name)
		}
	}
	d.mayHaveMoreUsers = err != nil || s.isForbidden(resource.Application.Kind)
	return s.tolerate("Deployment in "+namespace, err)
}

// unmanaged returns a finding for each retained database that is still running. It suggests stopping the database only
// if nothing uses it.
func (s *cluster) unmanaged() []Finding {
	var out []Finding
	for _, d := range s.retained {
		namespace, name := d.cluster.GetNamespace(), d.cluster.GetName()
		finding := Finding{
			Resource: resource.Key("Cluster", namespace, name),
			Problem:  "this database was retained at " + d.cluster.GetAnnotations()[steward.AnnotationRetained],
			Command:  fmt.Sprintf("kubectl -n %s describe clusters.postgresql.cnpg.io %s", namespace, name),
		}
		switch {
		case len(d.users) > 0:
			finding.Problem += " and is still in use by " + strings.Join(d.users, ", ") +
				", so keep it running. No Application manages the database, so its urgent alerts are disabled" + s.howToManage(d)
		case d.mayHaveMoreUsers:
			finding.Problem += " and is still running. Could not check whether anything uses it"
		default:
			finding.Problem += " and is still running, although no Application uses it. The following command stops " +
				"the database and keeps its data:"
			finding.Command = fmt.Sprintf(
				"kubectl -n %s annotate clusters.postgresql.cnpg.io %s --overwrite cnpg.io/hibernation=on"+forPlatform, namespace, name)
		}
		out = append(out, finding)
	}
	return out
}

// howToManage returns a sentence that explains how to make a retained database managed again, by recreating its
// Application. It returns "" if that Application still exists or may exist, because adding spec.database back to it
// would move its service to the old data.
func (s *cluster) howToManage(d retainedDatabase) string {
	owner := spec.Provider(d.secret().Name)
	key := resource.Key(resource.Application.Kind, d.cluster.GetNamespace(), owner)
	if s.keys.Has(key) || s.isForbidden(resource.Application.Kind) {
		return ""
	}
	return ". To restore the alerts, apply the manifest of Application " + owner + " again"
}
