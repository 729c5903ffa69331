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
		"on the next line": {"spec:\n  workload:\n    image: >-\n      example.com/app:1\n", "RepositoryRefused: application.yaml in the repository cannot be changed, because spec.workload.image is not a plain text on one line: mend it"},
		"an alias":         {"image: &app example.com/app:1\nspec: {workload: {image: *app}}", "RepositoryRefused: application.yaml in the repository cannot be changed, because spec.workload.image is not a plain text on one line: mend it"},
		"no image":         {"spec: {workload: {}}", "RepositoryRefused: application.yaml in the repository cannot be changed, because its first document has no spec.workload.image: mend it"},
		"no YAML":          {"a: b: c", "RepositoryRefused: application.yaml in the repository cannot be changed, because it is no YAML: mend it"},
		"empty":            {"", "RepositoryRefused: application.yaml in the repository cannot be changed, because its first document has no spec.workload.image: mend it"},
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
