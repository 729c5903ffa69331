package cutover

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// move names the Secrets of the database that the workload has, and of the database that it gets.
type move struct{ from, to string }

// pendingMove returns the change of database that the chosen revision brings, or nil. Two Secrets of the team's own are no
// move, because they are usually two versions of the same credentials.
func pendingMove(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice) *move {
	existing := snap.Workload.Deployment
	if app.Spec.Workload == nil || existing == nil || choice.HasRevision(app, snap, kinds.Deployment.Named(app.Name), choice.Run) {
		return nil
	}
	from := databaseOf(app, &existing.Spec.Template.Spec)
	if from == "" {
		return nil
	}
	var next *child.PodTemplate
	switch workload := choice.RunningProcesses(app, snap)[0]; {
	case workload.Earlier != nil:
		next = workload.Earlier.Template()
	case choice.Held != nil:
		return nil
	default:
		next, _ = process.WantedTemplate(app, snap, workload)
	}
	to := databaseOf(app, apply.As[corev1.PodSpec](next.Spec))
	if from == to || to == "" || spec.Provider(from) == "" && spec.Provider(to) == "" {
		return nil
	}
	return &move{from: from, to: to}
}

// databaseOf returns the Secret from which a pod gets the variables of its database, or "".
func databaseOf(app *v1alpha1.Application, pod *corev1.PodSpec) string {
	variables := spec.Database(app).Variables
	for i := range pod.Containers {
		for _, env := range pod.Containers[i].Env {
			name := strings.TrimPrefix(env.Name, spec.AliasPrefix)
			isOfDatabase := slices.ContainsFunc(variables, func(v spec.Variable) bool { return v.Name == name })
			if isOfDatabase && env.ValueFrom != nil && env.ValueFrom.SecretKeyRef != nil {
				return env.ValueFrom.SecretKeyRef.Name
			}
		}
	}
	return ""
}

// Hold keeps the processes from getting another database until none of their pods has the old database.
func Hold(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process,
	facts *Facts, children []child.Child,
) {
	m := pendingMove(app, snap, choice)
	if m == nil {
		return
	}
	workload := kinds.Deployment.Named(app.Name)
	for _, p := range running {
		c := &children[slices.IndexFunc(children, func(c child.Child) bool { return c.Ref == p.Ref })]
		if !snap.Settled {
			c.SkipApply = cmp.Or(c.SkipApply, obstacle(m, facts))
		}
		if p.IsWorkload() {
			c.Warnings = append(c.Warnings, fmt.Sprintf("the database changes from Secret %s to Secret %s: "+
				"all pods stop before the new ones start, and no rows are copied", m.from, m.to))
		} else {
			c.After = append(c.After, workload)
		}
	}
}

// obstacle returns what a move waits for, or nil.
func obstacle(m *move, facts *Facts) (problem *status.Error) {
	switch {
	case facts.move != *m: // the choice has changed since the facts were read
		problem = spec.Progressing("the change to the database of Secret %s", m.to)
	case facts.unready != "":
		problem = spec.Progressing("Cluster %s to be ready, before the pods move to it", facts.unready)
	case len(facts.running) > 0:
		problem = spec.Progressing("%s to stop, so that no pods write to two databases", facts.running[0])
	case facts.pod != "":
		problem = spec.Progressing("pod %s to end, which has the database of Secret %s", facts.pod, m.from)
	default:
		return nil
	}
	problem.After = pollInterval
	return problem
}
