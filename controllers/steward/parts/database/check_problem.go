package database

import (
	"fmt"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// checkProblem explains why the check of a Cluster has not passed. The what parameter names its data in the message.
func checkProblem(app *v1alpha1.Application, check *Check, cluster *cnpg.Cluster, what string) *status.Error {
	job := checkRef(app).Name
	override := "To use the data without this check, run: " +
		spec.AnnotateCommand(app, v1alpha1.AnnotationStartEmpty, string(cluster.UID))
	problem := spec.Progressing("Job %s to check %s", job, what)
	found := check.findings()
	switch stuck := pods.Problem(check.Attempts); {
	case check.Subject == nil:
		// Poll, because the credentials Secret of an Application without processes is not watched.
		problem.After = 2 * time.Second
		return problem
	case found["problem"] != nil:
		problem = status.Stalled("", v1alpha1.ReasonWrongDatabase, "%s does not match spec.database: %s. Correct "+
			"spec.database.name and spec.database.user. %s", what, describeMismatch(check.Names, found, cluster), override)
	case live.JobCondition(check.Job, batchv1.JobFailed) != nil:
		problem = status.Stalled("", v1alpha1.ReasonWrongDatabase, "the Job that checks %s has failed. See "+
			"kubectl -n %s logs job/%s, and try again with %s. %s",
			what, app.Namespace, job, spec.RetryCommand(app), override)
	case stuck != nil:
		problem = status.Waiting("", stuck.Reason, "the Job that checks %s cannot start: %s. %s",
			what, stuck.Message, override)
	case check.Job != nil && len(check.Attempts) == 0:
		problem.Message += fmt.Sprintf(". If this persists, see kubectl -n %s describe job %s. %s", app.Namespace, job, override)
	case check.Job != nil:
		problem.Message += fmt.Sprintf(". If this persists, see kubectl -n %s logs job/%s. %s", app.Namespace, job, override)
	}
	problem.After = status.PollInterval
	return problem
}

func describeMismatch(names cnpg.Names, found map[string][]string, cluster *cnpg.Cluster) string {
	var text string
	switch found["problem"][0] {
	case "denied":
		text = fmt.Sprintf("the login to database %s was denied", names.Database)
	case "owner":
		text = fmt.Sprintf("%s does not own database %s", names.Owner, names.Database)
	default:
		text = fmt.Sprintf("database %s has no tables", names.Database)
	}
	if databases := found["databases"]; databases != nil {
		return text + ". The databases are " + strings.Join(databases, ", ")
	}
	return fmt.Sprintf("%s. List the databases and their owners with kubectl -n %s exec %s -c postgres -- psql --list",
		text, cluster.Namespace, cluster.Status.CurrentPrimary)
}
