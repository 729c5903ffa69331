// Package revisions lists the revisions of an Application, and asks the operator to run an earlier one.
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

// Revisions are an Application that has a revision, and its records.
type Revisions struct {
	app     *steward.Application
	history revision.History
	// processes are those of each readable record, by its number. The first is the workload.
	processes map[int64][]revision.Process
}

// Read returns the revisions of an Application, or an error if it has none.
func Read(ctx context.Context, c client.Reader, key client.ObjectKey) (*Revisions, error) {
	app, err := getApplication(ctx, c, key)
	if err != nil {
		return nil, err
	}
	r := &Revisions{app: app, processes: map[int64][]revision.Process{}}
	if app.Spec.Workload == nil {
		return nil, fmt.Errorf("%s has no workload, and so no revisions", r.Name())
	}
	if app.Status.Revision == nil {
		return nil, fmt.Errorf("%s has no revision yet: check with kubectl terdut doctor that an operator of 0.4 or later runs", r.Name())
	}
	list := &appsv1.ControllerRevisionList{}
	if err = c.List(ctx, list, client.InNamespace(app.Namespace), client.MatchingLabels{steward.LabelApplication: app.Name}); err != nil {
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
		// An unreadable record is listed all the same. The operator refuses a rollback to it.
		if content, decodeErr := revision.Decode(app.Name, object.Data.Raw); decodeErr == nil {
			r.processes[record.Number] = content.Processes
		}
	}
	r.history = revision.NewHistory(records)
	return r, nil
}

// Name returns the kind, namespace and name of the Application, as in all output.
func (r *Revisions) Name() string { return resource.Key("Application", r.app.Namespace, r.app.Name) }

// Wanted returns the number of the revision that the spec describes.
func (r *Revisions) Wanted() int64 { return r.app.Status.Revision.Wanted }

// command returns a command of the plugin for the Application.
func (r *Revisions) command(verb string) string { return resource.Application.Command(verb, r.app) }

// databaseSecret returns the Secret of the database that the workload of a revision has, or "".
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
