package promotion

import (
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
)

// pinned is an image with its digest, and nothing else that a manifest would take for YAML.
var pinned = regexp.MustCompile(`^[a-z0-9][-a-zA-Z0-9._:/]*@sha256:[0-9a-f]{64}$`)

// maxResult is how long a result of a build may be. With a longer one, the API server would refuse
// the whole status.
const maxResult = 512

// pipelineRun is what is read of one.
type pipelineRun struct {
	Metadata metav1.ObjectMeta `json:"metadata"`
	Spec     struct {
		PipelineRef struct {
			Name string `json:"name"`
		} `json:"pipelineRef"`
	} `json:"spec"`
	Status struct {
		Conditions     []metav1.Condition `json:"conditions"`
		CompletionTime *metav1.Time       `json:"completionTime"`
		Results        []struct {
			Name  string `json:"name"`
			Value any    `json:"value"`
		} `json:"results"`
	} `json:"status"`
}

// LatestBuild returns the result of the latest run that reports a build, or nil.
func LatestBuild(runs []unstructured.Unstructured, pipelines []string) *v1alpha1.Artifact {
	var latest *v1alpha1.Artifact
	for i := range runs {
		if built := report(&runs[i], pipelines); built != nil && (latest == nil || built.BuiltAt.After(latest.BuiltAt.Time)) {
			latest = built
		}
	}
	return latest
}

// report returns the result of a run, or nil. Only those of the pipelines count, since anybody can
// write results into a run with steps of its own; and only with all results, since a task may have
// been skipped.
func report(o *unstructured.Unstructured, pipelines []string) *v1alpha1.Artifact {
	run := pipelineRun{}
	if runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, &run) != nil {
		return nil // not a PipelineRun that we know
	}
	if !meta.IsStatusConditionTrue(run.Status.Conditions, "Succeeded") || run.Status.CompletionTime == nil || !slices.Contains(pipelines, run.Spec.PipelineRef.Name) {
		return nil
	}
	result := map[string]string{}
	for _, r := range run.Status.Results {
		if text, ok := r.Value.(string); ok && len(text) <= maxResult {
			result[r.Name] = strings.TrimSpace(text)
		}
	}
	built := &v1alpha1.Artifact{
		Image: result["image"], Attestation: result["attestation-digest"], PromptHash: result["prompt-hash"], Model: result["model"],
		BuiltAt: *run.Status.CompletionTime,
	}
	if !pinned.MatchString(built.Image) || built.Attestation == "" || built.PromptHash == "" || built.Model == "" {
		return nil
	}
	return built
}
