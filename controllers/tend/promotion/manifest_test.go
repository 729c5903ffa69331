package promotion

import (
	"testing"
)

func TestWithImage(t *testing.T) {
	const image = "example.com/app@sha256:2"
	for name, c := range map[string]struct{ before, after string }{
		"comments stay": {"# ours\nspec:\n  workload:\n    image: example.com/app:1 # pinned\n    replicas: 2\n", "# ours\nspec:\n  workload:\n    image: " + image + " # pinned\n    replicas: 2\n"},
		"quoted":        {"spec: {workload: {image: \"example.com/app:1\"}}", "spec: {workload: {image: \"" + image + "\"}}"},
		"same text before": {"metadata: {name: app}\nspec:\n  team: app\n  workload: {command: [app], image: app}\n",
			"metadata: {name: app}\nspec:\n  team: app\n  workload: {command: [app], image: " + image + "}\n"},
		"workers, jobs and migration follow": {
			"spec: {jobs: [{args: [é], image: a}, {}], workload: {image: a}, workers: [{image: b}, {image: a}], migration: {image: a}}",
			"spec: {jobs: [{args: [é], image: " + image + "}, {}], workload: {image: " + image + "}, workers: [{image: b}, {image: " + image + "}], migration: {image: " + image + "}}"},
		"sidecars follow": {
			"spec: {workload: {sidecars: [{image: a}, {image: b}], image: a}, jobs: [{image: b, sidecars: [{image: a}]}]}",
			"spec: {workload: {sidecars: [{image: " + image + "}, {image: b}], image: " + image + "}, " +
				"jobs: [{image: b, sidecars: [{image: " + image + "}]}]}"},
		"other line breaks": {"spec:\r\n  a: 'b\u2028    c'\r  workload: {image: a}\n",
			"spec:\r\n  a: 'b\u2028    c'\r  workload: {image: " + image + "}\n"},
		"on the next line": {"spec:\n  workload:\n    image: >-\n      example.com/app:1\n", "RepositoryRefused: the image in the repository's application.yaml cannot be updated, because spec.workload.image is not a plain string on one line. Correct the file on the base branch"},
		"an alias":         {"image: &app example.com/app:1\nspec: {workload: {image: *app}}", "RepositoryRefused: the image in the repository's application.yaml cannot be updated, because spec.workload.image is not a plain string on one line. Correct the file on the base branch"},
		"no image":         {"spec: {workload: {}}", "RepositoryRefused: the image in the repository's application.yaml cannot be updated, because its first document has no spec.workload.image. Correct the file on the base branch"},
		"no YAML":          {"a: b: c", "RepositoryRefused: the image in the repository's application.yaml cannot be updated, because it is not valid YAML. Correct the file on the base branch"},
		"empty":            {"", "RepositoryRefused: the image in the repository's application.yaml cannot be updated, because its first document has no spec.workload.image. Correct the file on the base branch"},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := WithImage(c.before, image)
			if err != nil {
				got = err.Error()
			}
			if got != c.after {
				t.Errorf("got\n%s\nwant\n%s", got, c.after)
			}
		})
	}
}
