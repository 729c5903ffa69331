package spec_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

const (
	tidy    = "CronJob shop-tidy"
	backups = "ScheduledBackup shop-db"
)

func withJob(fields string) string {
	return "workload: {image: shop}\njobs: [{name: tidy, " + fields + "}]"
}

func TestInvalidValuesBlockTheirChild(t *testing.T) {
	for _, c := range []struct{ spec, child, want string }{
		{"workload: {image: 'https://example.com/shop:1'}", stewardtest.Workload, "spec.workload.image is not an image reference"},
		{"workload: {image: 'example.com/Shop:1'}", stewardtest.Workload, "spec.workload.image"},
		{"workload: {image: 'shop:${TAG}'}", stewardtest.Workload, "spec.workload.image"},
		{"workload: {image: 'shop@sha256:abc'}", stewardtest.Workload, "spec.workload.image"},
		{"{workload: {image: 'shop:'}, migration: {}}", "Job shop-migration", "spec.workload.image"},
		{"{workload: {image: shop}, workers: [{name: mail, image: 'mail:1:2'}]}", "Deployment shop-mail", "spec.workers[mail].image"},
		{withJob("schedule: '0 22-6 * * *'"), tidy, "spec.jobs[tidy].schedule is not valid"},
		{withJob("schedule: '0 3 * * FRI-MON'"), tidy, "such as 22-23,0-6"},
		{"database: {backup: {schedule: '0 22-6 * * *'}}", backups, "spec.database.backup.schedule is not valid"},
	} {
		f := stewardtest.New(t, c.spec)
		f.Expect(f.Child(c.child).SkipApply).To(
			And(HaveField("Stalled", true), HaveField("Reason", "Invalid"), HaveField("Message", ContainSubstring(c.want))), c.spec)
	}
}

func TestValidValuesPass(t *testing.T) {
	for _, image := range []string{
		"nginx", "Registry.example.com:5000/a/b_c:V1.0-rc", "localhost/shop:1@sha256:" + strings.Repeat("0", 64),
	} {
		f := stewardtest.New(t, "workload: {image: '"+image+"'}")
		f.Expect(f.Child(stewardtest.Workload).SkipApply).To(BeNil(), image)
	}
	for _, text := range []string{"@Daily", "0 3 * * 5-7", "*/5  22-23,0-6 ? JAN-MAR mon-fri", "0 0 29 2 *"} {
		f := stewardtest.New(t, withJob("schedule: '"+text+"'"))
		f.Expect(f.Child(tidy)).To(And(HaveField("SkipApply", BeNil()), HaveField("Warnings", BeEmpty())), text)
	}
}

// These values are valid and take effect, but are probably not what the user intended.
func TestDoubtfulValuesWarn(t *testing.T) {
	for _, c := range []struct{ spec, child, want string }{
		{withJob("schedule: '0 0 30 2 *'"), tidy, "spec.jobs[tidy].schedule does not match any date"},
		{"workload: {files: {/etc/a: " + strings.Repeat("x", 300<<10) + "}}", stewardtest.Workload, "spec.workload.files contains 300 KiB"},
		{withJob("schedule: '@daily', env: [{name: A, value: " + strings.Repeat("x", 70<<10) + "}]"),
			stewardtest.Workload, "jobs[tidy].env contains 70 KiB"},
		{"database: {backup: {schedule: '0 0 31 4,6 *'}}", backups, "spec.database.backup.schedule does not match any date"},
		{"workload: {resources: {requests: {cpu: 4}, limits: {cpu: 2}}}",
			stewardtest.Workload, "spec.workload.resources.requests.cpu is above its limit, so the operator lowers it to 2"},
		{withJob("schedule: '@daily', resources: {requests: {memory: 512m}}"),
			tidy, "spec.jobs[tidy].resources.requests.memory is 512m"},
		{"{workload: {}, migration: {resources: {requests: {memory: 512m}}}}",
			"Job shop-migration", "spec.migration.resources.requests.memory is 512m"},
		{"{workload: {resources: {requests: {memory: 512m}}}, workers: [{name: mail}]}",
			"Deployment shop-mail", "spec.workload.resources.requests.memory is 512m"},
	} {
		f := stewardtest.New(t, c.spec)
		f.Expect(f.Child(c.child).Warnings).To(ConsistOf(ContainSubstring(c.want)), c.spec)
	}
}

func TestConflictsWithinAPod(t *testing.T) {
	g := NewWithT(t)
	for sidecar, want := range map[string]string{
		"name: wait": "spec.workload.sidecars[wait] has a name that the operator uses",
		"name: a, ports: [{name: b, containerPort: 80}]": "spec.workload.sidecars[a].ports[b] has the same name or number",
		"name: a, image: 'A:'":                           "spec.workload.sidecars[a].image is not an image reference",
	} {
		app := shop(t, "workload: {ports: [{name: http, containerPort: 80}], sidecars: [{"+sidecar+"}]}")
		g.Expect(spec.WorkloadOf(app).CheckSidecars()).To(HaveField("Message", HavePrefix(want)))
	}
	app := shop(t, "workload: {scratch: [{path: /media/}]}, volume: {paths: {media: /media}}")
	g.Expect(spec.WorkloadOf(app).CheckMounts(nil)).To(HaveField("Message", HavePrefix("spec.workload mounts /media twice")))
	app.Spec.Volume = nil
	g.Expect(spec.WorkloadOf(app).CheckMounts(nil)).To(BeNil())
}

func TestHasMovingTag(t *testing.T) {
	digest := "@sha256:" + strings.Repeat("0", 64)
	for image, want := range map[string]bool{
		"shop": true, "shop:latest": true, "example.com:5000/shop": true,
		"shop:1": false, "shop" + digest: false, "shop:latest" + digest: false, "": false, "Not an image": false,
	} {
		NewWithT(t).Expect(spec.HasMovingTag(image)).To(Equal(want), image)
	}
}
