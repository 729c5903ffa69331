package revisions

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"unicode"

	. "github.com/onsi/gomega"
	. "github.com/onsi/gomega/gstruct"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/history"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
	specfields "git.ryuvia.com/niklas/terdut-operator/test/framework/fields"
)

// recorded returns the fixture's spec in the form in which it is read back from its ControllerRevision.
func recorded(f *stewardtest.Fixture) *revision.Content {
	var content revision.Content
	for _, p := range spec.Processes(f.App) {
		switch p.Kind {
		case kinds.Deployment:
			deployment := appsv1ac.DeploymentSpec().WithTemplate(process.WantedTemplate(f.App, f.Snap, p))
			content.Processes = append(content.Processes, revision.Process{Name: p.Name, Deployment: deployment})
		case kinds.CronJob:
			content.Processes = append(content.Processes, revision.Process{Name: p.Name, CronJob: process.CronJobSpec(f.App, f.Snap, p)})
		}
	}
	content.Digests = rollout.Digests(f.App, content.Processes)
	data, err := json.Marshal(content)
	f.Expect(err).NotTo(HaveOccurred())
	decoded, err := revision.Decode(f.App.Name, data)
	f.Expect(err).NotTo(HaveOccurred())
	return decoded
}

// addRevision appends the fixture's spec to the history.
func (r *Revisions) addRevision(f *stewardtest.Fixture) {
	number := int64(len(r.history) + 1)
	r.app = f.App.DeepCopy()
	r.app.Status.Revision = &steward.RevisionStatus{Wanted: number}
	r.history = append(r.history, revision.Record{Number: number, ID: rollout.Choose(f.App, f.Snap).Wanted.ID})
	if f.App.Spec.Workload != nil {
		r.digests[number] = recorded(f).Digests
	}
}

func startingWith(f *stewardtest.Fixture) *Revisions {
	r := &Revisions{digests: map[int64]revision.Digests{}}
	r.addRevision(f)
	return r
}

func TestHistoryNamesChangedFields(t *testing.T) {
	const first = `
workload:
  image: 'shop:1'
  ports: [{name: http, containerPort: 80}]
  env: [{name: TOKEN, value: hunter1}]
  files: {/a: hunter1}
  sidecars: [{name: a, image: a}, {name: b, image: b}]
migration: {args: [migrate]}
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
		{"workload: {sidecars: [{name: a, image: a}, {name: c, image: b}]}", "sidecars[b] removed, sidecars[c] added"},
		{"workload: {sidecars: [{name: a, image: a}, {name: b, image: b, env: [{name: A}]}]}", "sidecars[b].env A"},
		{"workload: {sidecars: [{name: a, image: a}, {name: b, image: b, files: {/b: hunter2}}]}", "files"},
		{"{workload: {image: 'shop:2'}, migration: {args: [hunter2]}}", "image, migration"},
		{"{workload: {image: 'shop:2'}, jobs: [{name: tidy, schedule: '0 3 * * *', args: [tidy], suspend: true}]}", "image"},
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
		{"workload: {sidecars: [{name: a, image: a, runOnce: true}, {name: b, image: b}]}", "sidecars[a].runOnce"},
		{"workload: {sidecars: [{name: b, image: b}, {name: a, image: a}]}", "other settings"},
		{
			"{workload: {env: [{name: TOKEN, value: hunter2}]}, cache: {}, workers: [{name: mail, args: [post]}]}",
			"cache, workers[mail].args, env TOKEN",
		},
		{
			"workload: {image: 'shop:2', args: [a], runAsUser: 7, nodeSelector: {a: b}, " +
				"priorityClassName: high, resources: {limits: {cpu: 1}}}",
			"args, image, nodeSelector, priorityClassName, resources and 1 more",
		},
	} {
		t.Run(c.want, func(t *testing.T) {
			f := stewardtest.New(t, first)
			r := startingWith(f)
			f.Edit(c.edit)
			f.Secret("shop-cache", "uri", "host", "port", "password")
			r.addRevision(f)
			rows := r.Rows()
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
				r := startingWith(f)
				f.Change(change)
				r.addRevision(f)
				if r.history[0].ID == r.history[1].ID || slices.Contains(unversioned, change.Path) {
					continue
				}
				words := strings.FieldsFunc(strings.Join(r.Rows()[1].Changes, " "), isNotLetter)
				f.Expect(words).To(ContainElement(cmp.Or(shownAs[change.Path], fieldName(change.Path))),
					"history does not name %s: add the field to revision.DigestsOf", change.Path)
			}
		})
	}
}

func TestRevisionWithoutDigestsIsListedWithoutChanges(t *testing.T) {
	f := stewardtest.New(t, "workload: {image: 'shop:1'}")
	r := startingWith(f)
	delete(r.digests, 1)
	for _, image := range []string{"shop:2", "shop:3"} {
		f.App.Spec.Workload.Image = image
		r.addRevision(f)
	}
	f.Expect(r.Rows()).To(HaveExactElements(
		HaveField("Changes", BeEmpty()), HaveField("Changes", BeEmpty()), HaveField("Changes", ConsistOf("image"))))
}

// A value that the pod templates do not show must not have a digest of its own, from which it could be guessed.
func TestHiddenValuesHaveNoDigestOfTheirOwn(t *testing.T) {
	f := stewardtest.New(t, `
workload: {image: a, files: {/a: hunter1}, sidecars: [{name: s, image: a, files: {/b: hunter1}}]}
migration: {args: [hunter1], env: [{name: A, value: hunter1}], sidecars: [{name: s, image: a}]}`)
	content := history.Pending(f.App, f.Snap, rollout.Choose(f.App, f.Snap))[0].Content
	filesHash := content.Processes[0].Template().Annotations[steward.AnnotationFilesHash]
	f.Expect(content.Digests).To(MatchAllKeys(Keys{
		"":            MatchAllKeys(Keys{"image": Ignore(), "files": Equal(filesHash), "migration": Ignore()}),
		"sidecars[s]": MatchAllKeys(Keys{"image": Ignore()}),
	}))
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
		r := &Revisions{app: f.App}
		for i, facts := range c.facts {
			number := int64(i + 1)
			r.history = append(r.history, revision.Record{Key: revision.Key{Number: number}, Facts: facts})
		}
		rows := r.Rows()
		for i := range rows {
			f.Expect(rows[i].Migration).To(Equal(c.want[i]), "%s: row %d", name, i)
		}
	}
}
