package promotion

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// pinned is an image with its digest, and nothing else that a manifest would take for YAML.
var pinned = regexp.MustCompile(`^[a-z0-9][-a-zA-Z0-9._:/]*@sha256:[0-9a-f]{64}$`)

// maxResult is how long a result of a build may be. With a longer one, the API server would refuse
// the whole status.
const maxResult = 512

// Run is what is read of a Tekton PipelineRun.
type Run struct {
	Metadata struct{ Name, Namespace string }
	Spec     struct {
		PipelineRef struct {
			Name, Resolver string
			Params         []param
		}
	}
	Status struct {
		Conditions                []metav1.Condition
		StartTime, CompletionTime *metav1.Time
		Results                   []param
	}
}

type param struct {
	Name  string
	Value any
}

// LatestBuild returns the latest build of the runs and the known one, or nil. If a run that began
// later has ended and does not count, the condition says why.
func LatestBuild(runs []Run, pipelines []string, known *v1alpha1.Artifact) (*v1alpha1.Artifact, *metav1.Condition) {
	runs = slices.DeleteFunc(slices.Clone(runs), func(r Run) bool { return r.Status.CompletionTime == nil })
	slices.SortFunc(runs, func(a, b Run) int { return compareBuilds(a.artifact(), b.artifact()) })
	var problem *metav1.Condition
	for _, run := range runs {
		switch reason, why := run.check(pipelines); {
		case known != nil && compareBuilds(run.artifact(), known) <= 0:
		case reason == "":
			known, problem = run.artifact(), nil
		case problem == nil || problem.Reason == reason || reason == v1alpha1.ReasonResultsMissing: // which no other run may hide
			problem = new(status.False(v1alpha1.ConditionBuild, reason, fmt.Sprintf("PipelineRun %s does not count: %s", run.Metadata.Name, why)))
		}
	}
	return known, problem
}

// compareBuilds orders builds by their start, and then by their end. 0.2 recorded only the end.
func compareBuilds(a, b *v1alpha1.Artifact) int {
	if a.StartedAt != nil && b.StartedAt != nil && !a.StartedAt.Equal(b.StartedAt) {
		return a.StartedAt.Compare(b.StartedAt.Time)
	}
	return a.BuiltAt.Compare(b.BuiltAt.Time)
}

func (r Run) artifact() *v1alpha1.Artifact {
	return &v1alpha1.Artifact{
		Image: r.result("image"), Attestation: r.result("attestation-digest"), PromptHash: r.result("prompt-hash"), Model: r.result("model"),
		StartedAt: r.Status.StartTime, BuiltAt: *r.Status.CompletionTime,
	}
}

func (r Run) result(name string) string {
	for _, result := range r.Status.Results {
		if text, ok := result.Value.(string); ok && result.Name == name && len(text) <= maxResult {
			return strings.TrimSpace(text)
		}
	}
	return ""
}

// cacheModes are parameters of the cluster resolver that do not choose the pipeline.
var cacheModes = sets.New("cache=always", "cache=never", "cache=auto")

// pipeline returns the name by which a class allows the pipeline of the run, or "" if the run has steps of its own.
func (r Run) pipeline() string {
	ref, params, name := r.Spec.PipelineRef, sets.New[string](), ""
	for _, p := range ref.Params {
		if params.Insert(fmt.Sprintf("%s=%v", p.Name, p.Value)); p.Name == "name" {
			name = fmt.Sprint(p.Value)
		}
	}
	switch {
	case ref.Resolver == "":
		return ref.Name
	case ref.Resolver == "cluster" && params.Difference(cacheModes).Equal(sets.New("kind=pipeline", "name="+name, "namespace="+r.Metadata.Namespace)):
		return name
	}
	return ref.Resolver + ":" + strings.Join(sets.List(params), ",")
}

// check returns why a run does not count, or no reason. Anybody can write results with steps of their own,
// and a result is missing if its task was skipped.
func (r Run) check(pipelines []string) (reason, why string) {
	missing := slices.DeleteFunc([]string{"image", "attestation-digest", "prompt-hash", "model"}, func(name string) bool { return r.result(name) != "" })
	switch pipeline := r.pipeline(); {
	case pipeline == "":
		return v1alpha1.ReasonRunIgnored, "its pipeline is embedded: use a pipelineRef that the AppClass allows"
	case !slices.Contains(pipelines, pipeline):
		return v1alpha1.ReasonRunIgnored, fmt.Sprintf("build.pipelines of the AppClass lacks %q", credential.ReplaceAllString(pipeline, "***"))
	case !meta.IsStatusConditionTrue(r.Status.Conditions, "Succeeded"):
		return v1alpha1.ReasonRunIgnored, "it has failed"
	case len(missing) > 0:
		return v1alpha1.ReasonResultsMissing, fmt.Sprintf("it needs the results %s, as texts of at most %d characters", strings.Join(missing, ", "), maxResult)
	case !pinned.MatchString(r.result("image")):
		return v1alpha1.ReasonResultsMissing, "its result image must have the form name@sha256:digest"
	}
	return "", ""
}
