package revisions

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"unicode"

	. "github.com/onsi/gomega"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
	specfields "git.ryuvia.com/niklas/terdut-operator/test/framework/fields"
)

// recorded returns the processes of the fixture's spec in the form in which they are read back from a revision record.
func recorded(f *stewardtest.Fixture) []revision.Process {
	if f.App.Spec.Workload == nil {
		return nil
	}
	var content revision.Content
	for _, p := range spec.Processes(f.App) {
		switch p.Kind {
		case kinds.Deployment:
			template := process.WantedTemplate(f.App, f.Snap, p)
			strategy := child.DeploymentStrategy(process.SizeInSpec(f.App, f.Snap, p).Recreate)
			deployment := appsv1ac.DeploymentSpec().WithTemplate(template).WithStrategy(strategy)
			content.Processes = append(content.Processes, revision.Process{Name: p.Name, Deployment: deployment})
		case kinds.CronJob:
			content.Processes = append(content.Processes, revision.Process{Name: p.Name, CronJob: process.CronJobSpec(f.App, f.Snap, p)})
		}
	}
	data, err := json.Marshal(content)
	f.Expect(err).NotTo(HaveOccurred())
	decoded, err := revision.Decode(f.App.Name, data)
	f.Expect(err).NotTo(HaveOccurred())
	return decoded.Processes
}

func TestHistoryNamesChangedFields(t *testing.T) {
	const first = `
workload:
  image: 'shop:1'
  ports: [{name: http, containerPort: 80}]
  env: [{name: TOKEN, value: hunter1}]
  files: {/a: hunter1}
workers: [{name: mail, args: [mail]}]
jobs: [{name: tidy, schedule: '0 3 * * *', args: [tidy]}]`
	for _, c := range []struct{ edit, want string }{
		{"workload: {image: 'shop:2'}", "image"},
		{"workload: {env: [{name: TOKEN, value: hunter2}, {name: A, value: hunter2}], args: [hunter2]}", "args, env A, env TOKEN"},
		{"workload: {files: {/a: hunter2}}", "files"},
		{"workload: {healthCheck: {path: /}}", "healthCheck"},
		{"workload: {ports: [{name: web, containerPort: 80}]}", "ports"},
		{"workload: {envFrom: [{secretRef: {name: more}}], generate: [{name: KEY}]}", "envFrom, generate"},
		{"workload: {secretFiles: {/tls: tls}, scratch: [{name: tmp, path: /tmp}]}", "scratch, secretFiles"},
		{"workload: {sidecars: [{name: proxy, image: proxy}]}", "sidecars[proxy] added"},
		{"workers: [{name: mail, args: [mail], env: [{name: TOKEN, value: hunter2}]}]", "workers[mail].env TOKEN"},
		{"workers: [{name: post, args: [mail]}]", "workers[mail] removed, workers[post] added"},
		{"jobs: [{name: tidy, schedule: '0 4 * * *', args: [tidy]}]", "jobs[tidy].schedule"},
		{"workload: {readOnlyRootFilesystem: true}", "readOnlyRootFilesystem"},
		{"workload: {mounts: [{path: /m, claim: media}, {path: /k, secret: tls, subPath: key}]}", "mounts"},
		{"workload: {drainSeconds: 25}", "drainSeconds"},
		{"workload: {drainSeconds: 25, terminationGracePeriodSeconds: 10}", "drainSeconds, terminationGracePeriodSeconds"},
		{"workload: {preStop: [quit, hunter2]}", "preStop"},
		{"workload: {runAsGroup: 7, fsGroup: 7}", "fsGroup, runAsGroup"},
		{"volume: {storage: 1Gi, paths: {a: /data}, shared: true}", "volume"},
		{"workload: {apiToken: true}", "apiToken"},
		{"workload: {ports: []}", "ports"},
		{"workload: {sidecars: [{name: fetch, image: fetch, runOnce: true}]}", "sidecars[fetch] added"},
		{"workload: {}", "other settings"},
		{
			"{workload: {env: [{name: TOKEN, value: hunter2}]}, cache: {}, workers: [{name: mail, args: [post]}]}",
			"cache, workers[mail].args, env TOKEN, env REDIS_HOST, env REDIS_PASSWORD and 2 more",
		},
		{
			"workload: {image: 'shop:2', args: [a], runAsUser: 7, nodeSelector: {a: b}, " +
				"priorityClassName: high, resources: {limits: {cpu: 1}}}",
			"args, image, nodeSelector, priorityClassName, resources and 1 more",
		},
	} {
		t.Run(c.want, func(t *testing.T) {
			f := stewardtest.New(t, first)
			processes := map[int64][]revision.Process{1: recorded(f)}
			f.Edit(c.edit)
			f.Secret("shop-cache", "uri", "host", "port", "password")
			processes[2] = recorded(f)
			f.App.Status.Revision = &steward.RevisionStatus{Wanted: 2}
			history := revision.History{{Key: revision.Key{Number: 1, ID: "a"}}, {Key: revision.Key{Number: 2, ID: "b"}}}
			rows := (&Revisions{app: f.App, history: history, processes: processes}).Rows()
			f.Expect(rows[0].Changes).To(BeEmpty())
			f.Expect(Table(rows, f.Snap.Now, 0)).To(HaveSuffix("   " + c.want + "\n"))
			f.Expect(json.Marshal(rows)).To(And(ContainSubstring(`"changes":[`), Not(ContainSubstring("hunter"))))
		})
	}
}

// TestHistoryNamesEachField fails if changing a field creates a revision, but the history does not name that field.
func TestHistoryNamesEachField(t *testing.T) {
	// The history describes a change to these fields by its effect, and not by the field's name.
	shownAs := map[string]string{
		"workload.injectCredentials": "database",
		"workload.sidecars[].name":   "added",
		"workers[].name":             "added",
		"jobs[].name":                "added",
		"workers[].path":             "added",
	}
	// These fields are not part of a revision. The test's changes to them create a revision only because they replace
	// the whole enclosing list.
	unversioned := []string{"workers[].scaling"}
	for name, sequence := range specfields.All {
		t.Run(name, func(t *testing.T) {
			f := stewardtest.New(t, sequence.Spec)
			for _, change := range sequence.Changes {
				earlier, before := record(f, 1), recorded(f)
				f.Change(change)
				later, after := record(f, 2), recorded(f)
				if earlier.ID == later.ID || slices.Contains(unversioned, change.Path) {
					continue
				}
				r := &Revisions{app: f.App, processes: map[int64][]revision.Process{1: before, 2: after}}
				words := strings.FieldsFunc(strings.Join(r.changes(earlier, later), " "), isNotLetter)
				f.Expect(words).To(ContainElement(cmp.Or(shownAs[change.Path], fieldName(change.Path))),
					"history does not name %s: add the field to changes.go", change.Path)
			}
		})
	}
}

// record returns the record that the operator would store for the fixture's spec, after its migration.
func record(f *stewardtest.Fixture, number int64) *revision.Record {
	r := &revision.Record{Key: revision.Key{Number: number, ID: rollout.Choose(f.App, f.Snap).Wanted.ID}}
	if f.App.Spec.Migration != nil {
		r.Migration.ID = rollout.MigrationID(f.App, f.Snap)
	}
	return r
}

// fieldName returns the name under which the history shows a field: its first element below the process or sidecar.
func fieldName(path string) string {
	for _, owner := range []string{"workload.sidecars[].", "workload.", "workers[].", "jobs[]."} {
		path = strings.TrimPrefix(path, owner)
	}
	return strings.FieldsFunc(path, isNotLetter)[0]
}

func isNotLetter(r rune) bool { return !unicode.IsLetter(r) }

func TestHistoryShowsAMigrationOnlyWhereOneRan(t *testing.T) {
	a := revision.Migration{ID: "a", Result: revision.Succeeded}
	b := revision.Migration{ID: "b", Result: revision.Succeeded}
	failed := revision.Migration{ID: "b", Result: revision.Failed, Job: "first"}
	for name, c := range map[string]struct {
		facts []revision.Facts
		want  []string
	}{
		"a variable changes": {
			[]revision.Facts{{Migration: a, Turn: 1}, {Migration: a, Turn: 2}, {Migration: b, Turn: 3}},
			[]string{"Succeeded", "", "Succeeded"},
		},
		"a failure is inherited, and then mended": {
			[]revision.Facts{{Migration: failed}, {Migration: failed}, {Migration: b, Turn: 1}},
			[]string{"Failed", "", "Succeeded"},
		},
		"the manifest is reverted after a rollback": {
			[]revision.Facts{{Migration: a, Turn: 3}, {Migration: b, Turn: 2}, {Migration: a, Turn: 4}},
			[]string{"Succeeded", "Succeeded", ""},
		},
		"the manifest is reverted, and rolled back later": {
			[]revision.Facts{{Migration: a, Turn: 4}, {Migration: b, Turn: 2}, {Migration: a, Turn: 3}},
			[]string{"Succeeded", "Succeeded", "Succeeded"},
		},
	} {
		f := stewardtest.New(t, "workload: {image: 'shop:1'}")
		f.App.Status.Revision = &steward.RevisionStatus{Wanted: 3}
		r := &Revisions{app: f.App, processes: map[int64][]revision.Process{}}
		for i, facts := range c.facts {
			number := int64(i + 1)
			r.history = append(r.history, revision.Record{Key: revision.Key{Number: number}, Facts: facts})
			r.processes[number] = recorded(f)
		}
		rows := r.Rows()
		for i := range rows {
			f.Expect(rows[i].Migration).To(Equal(c.want[i]), "%s: row %d", name, i)
			isEdited := i > 0 && c.facts[i].Migration.ID != c.facts[i-1].Migration.ID
			f.Expect(rows[i].changeSummary() == "migration").To(Equal(isEdited), "%s: row %d", name, i)
		}
	}
}
