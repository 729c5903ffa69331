package application_test

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/application"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestCheckSize(t *testing.T) {
	list := func(count int, item string) string {
		var items []string
		for i := range count {
			items = append(items, "{"+strings.ReplaceAll(item, "#", fmt.Sprint(i))+"}")
		}
		return "[" + strings.Join(items, ", ") + "]"
	}
	text := func(size int) string { return strings.Repeat("x", size) }
	env := func(size int) string { return "env: [{name: A, value: " + text(size) + "}]" }
	crowd := "workers: " + list(15, "name: w#") + "\njobs: " + list(16, "name: j#, schedule: '@daily'")
	for name, c := range map[string]struct {
		workload, others string
		fits             bool
	}{
		"large env in one process":  {env(900_000), "", true},
		"files are stored once":     {"files: {/a: " + text(900_000) + "}", crowd, true},
		"inherited env that fits":   {env(60_000), crowd, true},
		"inherited env":             {env(70_000), crowd, false},
		"inherited annotations":     {"podAnnotations: {a: " + text(70_000) + "}", crowd, false},
		"inherited command":         {"command: [" + text(32_000) + ", " + text(32_000) + ", " + text(6000) + "]", crowd, false},
		"env of the migration":      {env(750_000), "workers: [{name: a}]\nmigration: {args: [a]}", false},
		"env and files add up":      {env(45_000) + ", files: {/a: " + text(900_000) + "}", crowd, false},
		"mounts copied to sidecars": {"scratch: " + list(16, "name: s#, path: /#"+text(1000)), "workers: " + list(15, "name: w#, sidecars: "+list(8, "name: s#, image: a")), false},
	} {
		t.Run(name, func(t *testing.T) {
			f := stewardtest.New(t, "workload: {image: a, "+c.workload+"}\n"+c.others)
			f.Expect(application.CheckSize(f.App) == nil).To(Equal(c.fits))

			// A rollback omits processes from the rendering, which must not hide them from the check.
			f.App.Annotations = map[string]string{v1alpha1.AnnotationRollback: "from=2,id=0123456789abcdef,to=1"}
			f.App.Spec.Suspended = true
			f.Expect(application.CheckSize(f.App) == nil).To(Equal(c.fits))
		})
	}
}
