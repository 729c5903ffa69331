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

// pinned matches an image reference that includes a digest. It only allows characters that are safe to insert into a
// YAML manifest without quoting.
var pinned = regexp.MustCompile(`^[a-z0-9][-a-zA-Z0-9._:/]*@sha256:[0-9a-f]{64}$`)

// maxResult is the maximum length of a build result. It matches the limit of the App's status fields, because one
// longer value would make the API server reject the whole status update.
const maxResult = 512

// Run contains the fields that the operator reads from a Tekton PipelineRun.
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

// LatestBuild returns the most recent valid build among the completed PipelineRuns and the already known build. It
// returns a nil build if there is none. The pipelines parameter lists the pipelines that the AppClass allows.
//
// If a completed run is newer than the returned build but is not valid, LatestBuild also returns a Build condition that
// explains why the run was ignored.
func LatestBuild(runs []Run, pipelines []string, known *v1alpha1.Artifact) (*v1alpha1.Artifact, *metav1.Condition) {
	runs = slices.DeleteFunc(slices.Clone(runs), func(r Run) bool { return r.Status.CompletionTime == nil })
	slices.SortFunc(runs, func(a, b Run) int { return compareBuilds(a.artifact(), b.artifact()) })
	var problem *metav1.Condition
	for _, run := range runs {
		if known != nil && compareBuilds(run.artifact(), known) <= 0 {
			continue
		}
		switch reason, why := run.check(pipelines); {
		case reason == "":
			known, problem = run.artifact(), nil
		// Report the newest invalid run, except that ResultsMissing is never replaced by a different reason.
		// ResultsMissing blocks promotions, so an unrelated run must not hide it.
		case problem == nil || problem.Reason == reason || reason == v1alpha1.ReasonResultsMissing:
			problem = new(status.False(v1alpha1.ConditionBuild, reason,
				fmt.Sprintf("PipelineRun %s is not accepted as a build because %s", run.Metadata.Name, why)))
		}
	}
	return known, problem
}

// compareBuilds orders builds by their start time. It uses the completion time instead if the start times are equal or
// one is missing. Builds recorded by operator version 0.2 have no start time.
func compareBuilds(a, b *v1alpha1.Artifact) int {
	if a.StartedAt != nil && b.StartedAt != nil && !a.StartedAt.Equal(b.StartedAt) {
		return a.StartedAt.Compare(b.StartedAt.Time)
	}
	return a.BuiltAt.Compare(b.BuiltAt.Time)
}

func (r Run) artifact() *v1alpha1.Artifact {
	return &v1alpha1.Artifact{
		Image:       r.result("image"),
		Attestation: r.result("attestation-digest"),
		PromptHash:  r.result("prompt-hash"),
		Model:       r.result("model"),
		StartedAt:   r.Status.StartTime,
		BuiltAt:     *r.Status.CompletionTime,
	}
}

// result returns the value of the named PipelineRun result. It returns an empty string if the result is missing, is not
// a string, or is longer than maxResult.
func (r Run) result(name string) string {
	for _, result := range r.Status.Results {
		if text, ok := result.Value.(string); ok && result.Name == name && len(text) <= maxResult {
			return strings.TrimSpace(text)
		}
	}
	return ""
}

// cacheModes contains the parameters of Tekton's cluster resolver that only control caching. They are ignored when
// determining which pipeline a run uses.
var cacheModes = sets.New("cache=always", "cache=never", "cache=auto")

// pipeline returns the name of the run's pipeline in the form used in an AppClass's build.pipelines. For a pipeline
// from a remote resolver, that is the resolver's name followed by its sorted parameters. It returns an empty string if
// the run embeds its own pipeline definition.
func (r Run) pipeline() string {
	ref, params, name := r.Spec.PipelineRef, sets.New[string](), ""
	for _, p := range ref.Params {
		params.Insert(fmt.Sprintf("%s=%v", p.Name, p.Value))
		if p.Name == "name" {
			name = fmt.Sprint(p.Value)
		}
	}
	inRunNamespace := sets.New("kind=pipeline", "name="+name, "namespace="+r.Metadata.Namespace)
	switch {
	case ref.Resolver == "":
		return ref.Name
	case ref.Resolver == "cluster" && params.Difference(cacheModes).Equal(inRunNamespace):
		return name
	}
	return ref.Resolver + ":" + strings.Join(sets.List(params), ",")
}

// check returns a condition reason and an explanation if a PipelineRun is not a valid build, and empty strings if it
// is.
//
// The run must use a pipeline that the AppClass allows, because a run with an embedded pipeline could report arbitrary
// results. All results are checked even if the run succeeded, because a skipped task does not produce its result.
func (r Run) check(pipelines []string) (reason, why string) {
	required := []string{"image", "attestation-digest", "prompt-hash", "model"}
	missing := slices.DeleteFunc(required, func(name string) bool { return r.result(name) != "" })
	switch pipeline := r.pipeline(); {
	case pipeline == "":
		return v1alpha1.ReasonRunIgnored, "its pipeline is embedded. Use a pipelineRef that the AppClass allows"
	case !slices.Contains(pipelines, pipeline):
		return v1alpha1.ReasonRunIgnored,
			fmt.Sprintf("its pipeline %q is not listed in the AppClass's build.pipelines",
				credential.ReplaceAllString(pipeline, "***"))
	case !meta.IsStatusConditionTrue(r.Status.Conditions, "Succeeded"):
		return v1alpha1.ReasonRunIgnored, "it failed"
	case len(missing) > 0:
		return v1alpha1.ReasonResultsMissing,
			fmt.Sprintf("it lacks the results %s. Each result must be a string of at most %d characters",
				strings.Join(missing, ", "), maxResult)
	case !pinned.MatchString(r.result("image")):
		return v1alpha1.ReasonResultsMissing, "its image result does not have the form name@sha256:digest"
	}
	return "", ""
}
