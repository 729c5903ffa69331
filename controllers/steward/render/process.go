package render

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
)

// Process is the workload, the migration, a worker or a job: a container with the configuration of the Application.
type Process struct {
	// Ref is its Deployment, Job or CronJob. The container has the same name, by which alerts find it.
	kinds.Ref
	application *v1alpha1.Application
	// label is the value of LabelApplication. Except for the workload it has a dot, as no Application's name can.
	label string
	// field is its place in the spec.
	field string
	// workload has all that it inherits. It is nil if only an earlier revision has the process.
	workload *v1alpha1.Workload
	// ports are those of its Service, and scaling is the block of its autoscaler, or nil.
	ports   []v1alpha1.Port
	scaling *v1alpha1.Scaling
	// sidecars are the other containers of its pods. Each has the name of its container, and isSidecar.
	sidecars  []Process
	isSidecar bool
	// path is that of the route to a worker, and job is the block of a CronJob.
	path string
	job  *v1alpha1.Job
	// earlier is what it runs while the wanted revision is held, or nil.
	earlier *earlierProcess
	// knownFilesHash is shared by the results of one call of [Processes], and set at its first use.
	knownFilesHash *string
}

// Processes returns the processes of an Application, the workload first.
func Processes(app *v1alpha1.Application) []Process {
	if app.Spec.Workload == nil {
		return nil
	}
	all := []Process{WorkloadOf(app)}
	if app.Spec.Migration != nil {
		all = append(all, migrationOf(app))
	}
	for _, worker := range app.Spec.GetWorkers() {
		all = append(all, workerOf(app, &worker))
	}
	for _, job := range app.Spec.GetJobs() {
		all = append(all, jobOf(app, &job))
	}
	hash := new(string)
	for i := range all {
		all[i].knownFilesHash = hash
	}
	return all
}

// IsWorkload reports whether the process is spec.workload.
func (p Process) IsWorkload() bool { return p.Name == p.application.Name }

func WorkloadOf(app *v1alpha1.Application) Process {
	p := Process{Ref: kinds.Deployment.Named(app.Name), application: app, label: app.Name, field: "workload", workload: app.Spec.Workload}
	if p.workload != nil {
		p.ports = p.workload.AllPorts()
		p.scaling = app.Spec.Scaling
		p.sidecars = sidecarsOf(p)
	}
	return p
}

func migrationOf(app *v1alpha1.Application) Process {
	return inherit(app, kinds.Job, "migration", "migration", &app.Spec.Migration.Process)
}

func workerOf(app *v1alpha1.Application, worker *v1alpha1.Worker) Process {
	p := inherit(app, kinds.Deployment, string(worker.Name), fmt.Sprintf("workers[%s]", worker.Name), &worker.Process)
	p.path = worker.Path
	p.workload.Replicas = worker.Replicas
	p.scaling = worker.Scaling
	p.workload.Ports = worker.Ports
	p.ports = p.workload.AllPorts()
	p.workload.HealthCheck = worker.HealthCheck
	p.workload.TerminationGracePeriodSeconds = cmp.Or(worker.TerminationGracePeriodSeconds, p.workload.TerminationGracePeriodSeconds)
	return p
}

func jobOf(app *v1alpha1.Application, job *v1alpha1.Job) Process {
	p := inherit(app, kinds.CronJob, string(job.Name), fmt.Sprintf("jobs[%s]", job.Name), &job.Process)
	p.job = job
	return p
}

// inherit returns a process that is the workload with the fields of own.
func inherit(app *v1alpha1.Application, kind *kinds.Kind, name, field string, own *v1alpha1.Process) Process {
	workload := *app.Spec.Workload
	workload.Args, workload.Ports, workload.HealthCheck = own.Args, nil, nil
	workload.Image, workload.Resources = cmp.Or(own.Image, workload.Image), cmp.Or(own.Resources, workload.Resources)
	if own.Image != "" || len(own.Command) > 0 {
		workload.Command = own.Command
	}
	workload.Sidecars = own.Sidecars
	workload.RunAsUser = cmp.Or(own.RunAsUser, workload.RunAsUser)
	workload.PriorityClassName = cmp.Or(own.PriorityClassName, workload.PriorityClassName)
	if len(own.NodeSelector) > 0 {
		workload.NodeSelector = own.NodeSelector
	}
	if len(own.Tolerations) > 0 {
		workload.Tolerations = own.Tolerations
	}
	if len(own.PodLabels)+len(own.PodAnnotations) > 0 {
		workload.PodLabels = labels.Merge(workload.PodLabels, own.PodLabels)
		workload.PodAnnotations = labels.Merge(workload.PodAnnotations, own.PodAnnotations)
	}
	workload.Env = slices.Clone(workload.Env)
	for _, e := range own.Env {
		if i := indexOfVariable(workload.Env, e.Name); i >= 0 {
			workload.Env[i] = e // in place, because later variables may refer to it
		} else {
			workload.Env = append(workload.Env, e)
		}
	}
	p := Process{Ref: kind.Named(app.Name + "-" + name), application: app, label: app.Name + "." + name, field: field, workload: &workload}
	p.sidecars = sidecarsOf(p)
	return p
}

// hasProcesses reports whether there are more processes than the workload.
func hasProcesses(app *v1alpha1.Application) bool {
	return app.Spec.Migration != nil || len(app.Spec.GetWorkers()) > 0 || len(app.Spec.GetJobs()) > 0
}

// runningChild returns the child of a Deployment or CronJob, with the revision that is chosen.
func runningChild(app *v1alpha1.Application, snap *Inputs, choice *Choice, p Process, object runtime.ApplyConfiguration) Child {
	var c Child
	if choice.Held != nil {
		c = heldChild(app, snap, choice, p, object)
	} else {
		c = processChild(app, snap, p, object)
	}
	if p.workload != nil {
		c.Warnings = processWarnings(app, snap, p)
	}
	return c
}

// processChild returns the child that runs a process of the spec, with all that new pods need.
func processChild(app *v1alpha1.Application, snap *Inputs, p Process, object runtime.ApplyConfiguration) Child {
	c := Child{Ref: p.Ref, Object: object, SkipApply: cannotStart(app, snap, p), After: []kinds.Ref{kinds.ServiceAccount.Named(app.Name), kinds.ConfigMap.Named(app.Name)}}
	if p.hasFiles() {
		c.After = append(c.After, filesRef(app, snap, p))
	}
	for _, s := range append(injectedServices(app), Volume(app)) {
		if s.Managed {
			c.Needs = append(c.Needs, s.Ref)
		}
		if s.Managed && s.Condition == v1alpha1.ConditionCacheReady { // the credentials name its Service
			c.Needs = append(c.Needs, kinds.Service.Named(s.Name))
		}
	}
	return c
}

// cannotStart returns why a process must not get new pods, or nil.
func cannotStart(app *v1alpha1.Application, snap *Inputs, p Process) *status.Error {
	return cmp.Or(p.checkImage(), p.checkSidecars(), p.checkMounts(),
		workloadConflict(app, snap, p), missingData(app, snap), missingKey(app, snap), checkUses(app, snap, p.Uses()))
}

// processWarnings returns the settings of a process that probably do not work as intended.
func processWarnings(app *v1alpha1.Application, snap *Inputs, p Process) []string {
	var warnings []string
	for _, c := range p.containers() {
		warnings = slices.Concat(warnings, missingCredentialWarnings(app, snap, c), referenceWarnings(app, snap, c), resourceWarnings(c), probeWarnings(c))
	}
	return slices.Concat(warnings, sidecarWarnings(p), scratchWarnings(p), placementWarnings(app, p), kedaWarnings(snap.PodsOf(app, p.Ref)))
}
