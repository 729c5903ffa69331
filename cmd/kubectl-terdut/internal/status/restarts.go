package status

import (
	"cmp"
	"context"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/resourceversion"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/parallel"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/decode"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/restart"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// This file finds the restarts that the status of a ready Application does not show yet.

// restartDelay is the time within which the restart for a changed ConfigMap appears in the status.
const restartDelay = process.ConfigMapDelay + 3*time.Second

// recentChange limits which database restarts `status --wait` waits for. A restart is awaited only if the database was
// changed at most this long before the wait began. This prevents an old change from blocking the wait for a later
// release.
const recentChange = 5 * time.Minute

// runningApplications returns the Applications that can be decoded and are not suspended.
func (r *Report) runningApplications() (apps []*steward.Application) {
	for _, o := range resource.Flatten(r.Roots) {
		app := &steward.Application{}
		if o.Is(resource.Application) && decode.Into(o.Object, app) == nil && !app.Spec.Suspended {
			apps = append(apps, app)
		}
	}
	return apps
}

func keyOf(app *steward.Application) string {
	return resource.Key(resource.Application.Kind, app.Namespace, app.Name)
}

// awaitedRestart returns a progress message for the first Application that uses a ConfigMap that may have just changed.
// It returns "" if there is none. A ConfigMap that cannot be read may have changed.
func awaitedRestart(ctx context.Context, c client.Reader, apps []*steward.Application) string {
	var configMaps []*metav1.PartialObjectMetadata
	users := map[client.ObjectKey][]*steward.Application{}
	for _, app := range apps {
		for _, source := range spec.Sources(app) {
			if source.Kind != kinds.ConfigMap {
				continue
			}
			key := live.Key(app, source.Name)
			if users[key] == nil {
				o := live.MetadataOf(kinds.ConfigMap)
				o.Namespace, o.Name = key.Namespace, key.Name
				configMaps = append(configMaps, o)
			}
			users[key] = append(users[key], app)
		}
	}
	reader := resource.Prefetch(ctx, c, configMaps)
	messages, _ := parallel.Map(configMaps, func(o *metav1.PartialObjectMetadata) (string, error) {
		key := client.ObjectKeyFromObject(o)
		return restartMessage(o, reader.Get(ctx, key, o), users[key]), nil
	})
	return cmp.Or(messages...)
}

// restartMessage returns a progress message for the first user of a ConfigMap that may still restart, or "".
func restartMessage(configMap metav1.Object, readErr error, users []*steward.Application) string {
	// The operator reacts to a deletion without delay.
	if apierrors.IsNotFound(readErr) {
		return ""
	}
	for _, app := range users {
		if readErr != nil || mayRestart(configMap, app) {
			return keyOf(app) + ": ready; waiting briefly in case a ConfigMap change restarts the pods"
		}
	}
	return ""
}

// mayRestart reports whether a ConfigMap was written within restartDelay, or after the last write to an Application.
// The timestamps alone are not enough, because clocks differ and an update that only removes a key leaves none. The
// resource versions alone are not enough, because they are comparable only if both kinds are stored in the same etcd.
func mayRestart(configMap metav1.Object, app *steward.Application) bool {
	isRecent := func(entry metav1.ManagedFieldsEntry) bool {
		return entry.Time != nil && time.Since(entry.Time.Time) < restartDelay
	}
	order, err := resourceversion.CompareResourceVersion(configMap.GetResourceVersion(), app.ResourceVersion)
	return err != nil || order > 0 || slices.ContainsFunc(configMap.GetManagedFields(), isRecent)
}

// awaitedDatabase returns a progress message for the first Application whose database is restarting, or may be about to
// restart, because of a change applied after the given time. It returns "" if there is none. It skips databases that
// the user cannot read.
func awaitedDatabase(ctx context.Context, c client.Reader, apps []*steward.Application, since time.Time) (string, error) {
	var databases []client.Object
	for _, app := range apps {
		if service := spec.Database(app); service.Managed {
			o := live.NewObject(service.Kind)
			o.SetNamespace(app.Namespace)
			databases = append(databases, o)
		}
	}
	reader := resource.Prefetch(ctx, c, databases)
	messages, err := parallel.Map(apps, func(app *steward.Application) (string, error) {
		pending, err := restart.Find(ctx, reader, app, spec.Database(app), since, time.Now())
		switch {
		case err != nil && IsTransient(err):
			return "", err
		case pending != nil:
			return keyOf(app) + ": " + pending.State, nil
		}
		return "", nil
	})
	return cmp.Or(messages...), err
}
