// Package revisions lists the revisions of an Application, and asks the operator to roll back to an earlier one.
//
// A revision is a numbered version of the settings that an Application's processes run with. The operator stores each
// revision in a ControllerRevision, which the code calls its record. The wanted revision is the one that the current
// spec describes, and a revision has served once all of its pods have been ready. Start reading at [Read].
package revisions

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/decode"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Revisions holds an Application together with its recorded revision history. Use [Read] to create one.
type Revisions struct {
	app     *steward.Application
	history revision.History
	// processes maps a revision number to the processes of that revision, with the workload first. Revisions that
	// cannot be decoded are absent.
	processes map[int64][]revision.Process
	// digests maps a revision number to the digests of that revision's spec.
	digests map[int64]revision.Digests
}

// Read loads an Application and its revision history. It returns an error if the Application has no workload or no
// revision yet.
func Read(ctx context.Context, c client.Reader, key client.ObjectKey) (*Revisions, error) {
	app, err := getApplication(ctx, c, key)
	if err != nil {
		return nil, err
	}
	r := &Revisions{app: app, processes: map[int64][]revision.Process{}, digests: map[int64]revision.Digests{}}
	if app.Spec.Workload == nil {
		return nil, fmt.Errorf("%s has no revisions because it has no workload", r.Name())
	}
	if app.Status.Revision == nil {
		return nil, fmt.Errorf("%s has no revision yet. Operator version 0.4 or later must be running. "+
			"To check, run kubectl terdut doctor", r.Name())
	}
	list := &appsv1.ControllerRevisionList{}
	selector := client.MatchingLabels{steward.LabelApplication: app.Name}
	if err = c.List(ctx, list, client.InNamespace(app.Namespace), selector); err != nil {
		return nil, err
	}
	var records []revision.Record
	for i := range list.Items {
		object := &list.Items[i]
		if !metav1.IsControlledBy(object, app) {
			continue
		}
		record := revision.RecordOf(object)
		records = append(records, record)
		// A revision that cannot be decoded is still listed in the history. The operator rejects a rollback to it.
		if content, decodeErr := revision.Decode(app.Name, object.Data.Raw); decodeErr == nil {
			r.processes[record.Number] = content.Processes
			r.digests[record.Number] = content.Digests
		}
	}
	r.history = revision.NewHistory(records)
	return r, nil
}

// Name returns the kind, namespace and name of the Application, in the format that all of the plugin's output uses.
func (r *Revisions) Name() string { return resource.Key("Application", r.app.Namespace, r.app.Name) }

// Wanted returns the number of the revision that the current spec describes.
func (r *Revisions) Wanted() int64 { return r.app.Status.Revision.Wanted }

// command returns the `kubectl terdut` command line that runs the given subcommand on this Application.
func (r *Revisions) command(verb string) string { return resource.Application.Command(verb, r.app) }

// databaseSecret returns the name of the database Secret that the workload uses in the given revision. It returns "" if
// the revision has no database or cannot be decoded.
func (r *Revisions) databaseSecret(number int64) string {
	processes := r.processes[number]
	if len(processes) == 0 {
		return ""
	}
	return spec.RecordedDatabaseSecret(&processes[0])
}

func getApplication(ctx context.Context, c client.Reader, name client.ObjectKey) (*steward.Application, error) {
	o := resource.Application.Object(name.Namespace, name.Name)
	if err := c.Get(ctx, name, o); err != nil {
		return nil, err
	}
	app := &steward.Application{}
	return app, decode.Into(o, app)
}
