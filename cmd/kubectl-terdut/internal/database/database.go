// Package database determines which database an Application actually uses. After a cutover to another database, such as
// a restored copy, this differs from the database that the Application's status describes.
package database

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/decode"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/retention"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Usage describes the database that an Application uses. It is the zero value if the Application has no database, or if
// both its spec and its pods use the database that it manages itself.
type Usage struct {
	// Wanted is the name of the credentials Secret of the database that the spec selects.
	Wanted string
	// Owner is the other Application that manages the database selected by the spec. It is nil if there is no such
	// Application.
	Owner *steward.Application
	// Retained is the CloudNativePG Cluster selected by the spec, if the operator has kept that Cluster although no
	// Application manages it any more. Otherwise it is nil.
	Retained *cnpg.Cluster
	// Running is the name of the database Secret that the workload's pods use, if they use a different database than
	// the spec selects. This happens before a cutover and during a rollback. Otherwise Running is empty.
	Running string
}

// Read determines which database an Application uses. Details that the user has no permission to read are left empty.
func Read(ctx context.Context, c client.Reader, app *steward.Application) (usage Usage, err error) {
	wanted := spec.Database(app).Secret
	if wanted == "" {
		return Usage{}, nil
	}
	running, err := readRunning(ctx, c, app)
	if spec.IsCutover(running, wanted) {
		usage = Usage{Wanted: wanted, Running: running}
	}
	if err != nil || !IsReferenced(app) {
		return usage, err
	}
	usage.Wanted = wanted
	usage.Owner, err = readOwner(ctx, c, app.Namespace, wanted)
	if err == nil && usage.Owner == nil {
		usage.Retained, err = readRetained(ctx, c, app, wanted)
	}
	return usage, err
}

// readRetained returns the CloudNativePG Cluster that a credentials Secret belongs to, if the operator has kept that
// Cluster after its Application stopped managing it. Otherwise it returns nil.
func readRetained(ctx context.Context, c client.Reader, app *steward.Application, secret string) (cluster *cnpg.Cluster, err error) {
	name := spec.Provider(secret)
	if name == "" {
		return nil, nil
	}
	object := live.NewObject(kinds.Cluster)
	err = c.Get(ctx, live.Key(app, steward.DatabaseName(name)), object)
	if err != nil || !retention.IsRetained(object) {
		return nil, ignoreUnreadable(err)
	}
	err = live.Decode(object, &cluster)
	return cluster, err
}

// readRunning returns the name of the database Secret in the pod template of the workload's Deployment. It returns ""
// if there is none or it cannot be determined.
func readRunning(ctx context.Context, c client.Reader, app *steward.Application) (string, error) {
	// If no credentials are injected into the pods, spec.database does not determine which database they use.
	if len(spec.InjectedServices(app)) == 0 {
		return "", nil
	}
	workload := &appsv1.Deployment{}
	err := c.Get(ctx, client.ObjectKeyFromObject(app), workload)
	if err != nil || !metav1.IsControlledBy(workload, app) {
		return "", ignoreUnreadable(err)
	}
	return spec.DatabaseSecretOf(&workload.Spec.Template.Spec), nil
}

// readOwner returns the Application that manages the database to which a credentials Secret belongs. It returns nil if
// no such Application can be read.
func readOwner(ctx context.Context, c client.Reader, namespace, secret string) (*steward.Application, error) {
	name := spec.Provider(secret)
	if name == "" {
		return nil, nil
	}
	found, err := resource.Get(ctx, c, resource.Application.Object(namespace, name))
	if err != nil {
		return nil, ignoreUnreadable(err)
	}
	owner := &steward.Application{}
	isReadable := decode.Into(found.Object, owner) == nil
	if managed := spec.Database(owner); !isReadable || !managed.Managed || managed.Secret != secret {
		return nil, nil
	}
	return owner, nil
}

func ignoreUnreadable(err error) error {
	if apierrors.IsForbidden(err) || meta.IsNoMatchError(err) {
		return nil
	}
	return client.IgnoreNotFound(err)
}

// IsReferenced reports whether the Application selects its database with spec.database.secretRef. In that case, any
// database in the Application's status is one that the Application used to manage.
func IsReferenced(app *steward.Application) bool {
	return app.Spec.Database != nil && app.Spec.Database.SecretRef != nil
}

// Name returns a display name for the database that a credentials Secret belongs to. It uses the name of the
// CloudNativePG Cluster if the operator created the database, and the name of the Secret otherwise.
func Name(secret string) string {
	if cluster := steward.DatabaseName(spec.Provider(secret)); secret == cluster+"-app" {
		return "Cluster " + cluster
	}
	return "Secret " + secret
}

// String returns the display name of the database in use, followed by the database that the spec selects if the two
// differ. It returns "" for the zero value.
func (u Usage) String() string {
	if u.Wanted == "" {
		return ""
	}
	wanted := Name(u.Wanted)
	if u.Owner != nil {
		wanted += " of Application " + u.Owner.Name
	}
	if u.Running != "" {
		return fmt.Sprintf("%s; %s is wanted", Name(u.Running), wanted)
	}
	return wanted
}
