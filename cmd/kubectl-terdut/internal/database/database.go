// Package database finds out which database an Application uses. After a switch, that is not the database that its
// status describes.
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

// Usage says which database an Application uses. It is the zero value if that is its own database, or none.
type Usage struct {
	// Wanted is the Secret of the database in the spec.
	Wanted string
	// Owner is the other Application that manages the wanted database, or nil.
	Owner *steward.Application
	// Retained is the wanted database if no Application manages it any more, or nil.
	Retained *cnpg.Cluster
	// Running is the Secret of another database that the workload has, before a switch or in a rollback. Otherwise it is "".
	Running string
}

// Read returns the usage of an Application. It leaves out what the user may not read.
func Read(ctx context.Context, c client.Reader, app *steward.Application) (usage Usage, err error) {
	wanted := spec.Database(app).Secret
	if wanted == "" {
		return Usage{}, nil
	}
	running, err := readRunning(ctx, c, app)
	if spec.IsSwitch(running, wanted) {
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

// readRetained returns the Cluster of a Secret if it is retained, or nil.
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

// readRunning returns the Secret of the workload's database, or "".
func readRunning(ctx context.Context, c client.Reader, app *steward.Application) (string, error) {
	if len(spec.InjectedServices(app)) == 0 { // its pods do not follow spec.database
		return "", nil
	}
	workload := &appsv1.Deployment{}
	err := c.Get(ctx, client.ObjectKeyFromObject(app), workload)
	if err != nil || !metav1.IsControlledBy(workload, app) {
		return "", ignoreUnreadable(err)
	}
	return spec.DatabaseSecretOf(&workload.Spec.Template.Spec), nil
}

// readOwner returns the Application that manages the database of a Secret, or nil.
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

// IsReferenced reports whether the spec names its database by a secretRef. A database in the status is then a former one.
func IsReferenced(app *steward.Application) bool {
	return app.Spec.Database != nil && app.Spec.Database.SecretRef != nil
}

// Name returns what people call the database of a Secret: its Cluster if the operator has created it, and else the Secret.
func Name(secret string) string {
	if cluster := steward.DatabaseName(spec.Provider(secret)); secret == cluster+"-app" {
		return "Cluster " + cluster
	}
	return "Secret " + secret
}

// String names the database in use, and the wanted database if that differs. It is "" for the zero value.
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
