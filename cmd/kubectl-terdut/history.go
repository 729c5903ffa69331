package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/database"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
	"git.ryuvia.com/niklas/terdut-operator/controllers/decode"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// revisionRow is a line of the command history.
type revisionRow struct {
	Number int64  `json:"revision"`
	Image  string `json:"image"`
	// Created is nil for a revision that is not recorded yet, and Served for one that has never served.
	Created *time.Time `json:"created,omitempty"`
	Served  *time.Time `json:"served,omitempty"`
	// Migration is Succeeded, Failed, Retried or "".
	Migration string `json:"migration,omitempty"`
	Failed    bool   `json:"failed"`
	Wanted    bool   `json:"wanted"`
	Running   bool   `json:"running"`
	// Database is set only if a revision has another database than the Application's own.
	Database string `json:"database,omitempty"`

	// rolledOut is true if the workload has had the revision.
	rolledOut bool
}

func (p *plugin) history() *cobra.Command {
	return &cobra.Command{
		Use: "history APPLICATION", Args: orKindAndName(cobra.ExactArgs(1)), ValidArgsFunction: p.completeKinds(resource.Application),
		Short: "List the revisions of an Application",
		Example: `  # Which versions ran, and how their migrations ended
  kubectl terdut history shop -n payments`,
		RunE: func(cmd *cobra.Command, args []string) error {
			c, app, history, err := p.readRevisions(cmd.Context(), args)
			if err != nil {
				return err
			}
			secrets, err := readDatabaseSecrets(cmd.Context(), c, app)
			if err != nil {
				return err
			}
			rows := historyRows(app, history)
			nameDatabases(app, rows, secrets)
			return p.print(rows, false, func() { p.showHistory(rows, time.Now()) })
		},
	}
}

// readRevisions returns the Application that the arguments name, which has a revision, and its records.
func (p *plugin) readRevisions(ctx context.Context, args []string) (client.Client, *steward.Application, revision.History, error) {
	k, name, err := resource.FindOrApplication(args)
	if err != nil {
		return nil, nil, nil, err
	}
	if k != resource.Application {
		return nil, nil, nil, fmt.Errorf("%s has no revisions: name an Application", k.WithArticle())
	}
	c, namespace, err := p.connect()
	if err != nil {
		return nil, nil, nil, err
	}
	app, err := getApplication(ctx, c, client.ObjectKey{Namespace: namespace, Name: name})
	switch {
	case err != nil:
		return nil, nil, nil, err
	case app.Spec.Workload == nil:
		return nil, nil, nil, fmt.Errorf("%s has no workload, and so no revisions", resource.Key(k.Kind, namespace, name))
	case app.Status.Revision == nil:
		return nil, nil, nil, fmt.Errorf("%s has no revision yet: check with kubectl terdut doctor that an operator of 0.4 or later runs",
			resource.Key(k.Kind, namespace, name))
	}
	list := &metav1.PartialObjectMetadataList{}
	list.SetGroupVersionKind(appsv1.SchemeGroupVersion.WithKind("ControllerRevisionList"))
	if err = c.List(ctx, list, client.InNamespace(namespace), client.MatchingLabels{steward.LabelApplication: name}); err != nil {
		return nil, nil, nil, err
	}
	var records []revision.Record
	for i := range list.Items {
		if metav1.IsControlledBy(&list.Items[i], app) {
			records = append(records, revision.RecordOf(&list.Items[i]))
		}
	}
	return c, app, revision.NewHistory(records), nil
}

// readDatabaseSecrets returns the Secret of the database of each recorded revision, by its number.
func readDatabaseSecrets(ctx context.Context, c client.Reader, app *steward.Application) (map[int64]string, error) {
	list := &appsv1.ControllerRevisionList{}
	if err := c.List(ctx, list, client.InNamespace(app.Namespace), client.MatchingLabels{steward.LabelApplication: app.Name}); err != nil {
		return nil, err
	}
	secrets := map[int64]string{}
	for i := range list.Items {
		record := &list.Items[i]
		content, err := revision.Decode(app.Name, record.Data.Raw)
		if err == nil && metav1.IsControlledBy(record, app) { // an unreadable record has a row all the same
			secrets[revision.RecordOf(record).Number] = spec.RecordedDatabaseSecret(&content.Processes[0])
		}
	}
	return secrets, nil
}

// nameDatabases sets the database of each row, unless all that have one have the Application's own.
func nameDatabases(app *steward.Application, rows []revisionRow, secrets map[int64]string) {
	wanted := spec.Database(app)
	secretOf := func(row revisionRow) string {
		if row.Created == nil {
			return wanted.Secret
		}
		return secrets[row.Number]
	}
	isOther := func(row revisionRow) bool { return secretOf(row) != "" && secretOf(row) != wanted.ManagedSecret }
	if !slices.ContainsFunc(rows, isOther) {
		return
	}
	for i := range rows {
		if secret := secretOf(rows[i]); secret != "" {
			rows[i].Database = database.Name(secret)
		}
	}
}

func getApplication(ctx context.Context, c client.Reader, name client.ObjectKey) (*steward.Application, error) {
	o := resource.Application.Object(name.Namespace, name.Name)
	if err := c.Get(ctx, name, o); err != nil {
		return nil, err
	}
	app := &steward.Application{}
	return app, decode.Into(o, app)
}

// historyRows returns a row for each record, and one for the wanted revision if that has none.
func historyRows(app *steward.Application, history revision.History) (rows []revisionRow) {
	current := app.Status.Revision
	for i := range history {
		record := &history[i]
		row := revisionRow{
			Number: record.Number, Image: record.Image, Created: &record.Created,
			Migration: string(record.Migration.Result), Failed: record.Failed, rolledOut: record.WasRolledOut(),
			Wanted: record.Number == current.Wanted, Running: record.Number == current.Running,
		}
		if record.HasServed() {
			row.Served = &record.Served
		}
		rows = append(rows, row)
	}
	if !history.Has(current.Wanted) {
		rows = append(rows, revisionRow{
			Number: current.Wanted, Image: app.Spec.Workload.Image, Wanted: true, Running: current.Running == current.Wanted,
		})
	}
	return rows
}

func (p *plugin) showHistory(rows []revisionRow, now time.Time) {
	ago := func(t *time.Time, otherwise string) string {
		if t == nil {
			return otherwise
		}
		return duration.HumanDuration(now.Sub(*t)) + " ago"
	}
	w := tabwriter.NewWriter(p.out, 0, 0, 3, ' ', 0)
	hasDatabases := slices.ContainsFunc(rows, func(row revisionRow) bool { return row.Database != "" })
	databaseCell := func(text string) string {
		if !hasDatabases {
			return ""
		}
		return "\t" + terminal.New(w).Printable(cmp.Or(text, "-"))
	}
	_, _ = fmt.Fprintf(w, "REVISION\tIMAGE%s\tCREATED\tMIGRATION\tFIRST SERVED\tSTATE\n", databaseCell("DATABASE"))
	for _, row := range rows {
		never := "never"
		if row.rolledOut || row.Running {
			never = "never fully"
		}
		_, _ = fmt.Fprintf(w, "%d\t%s%s\t%s\t%s\t%s\t%s\n",
			row.Number, terminal.New(w).Printable(row.Image), databaseCell(row.Database), ago(row.Created, "not recorded"),
			cmp.Or(row.Migration, "-"), ago(row.Served, never), row.state())
	}
	_ = w.Flush() // as say
}

func (r *revisionRow) state() string {
	var words []string
	if r.Running {
		words = append(words, "running")
	}
	if r.Wanted {
		words = append(words, "wanted")
	}
	if r.Failed {
		words = append(words, "failed")
	}
	return cmp.Or(strings.Join(words, ", "), "-")
}
