package convert

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/compare"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

const (
	// jobName names the only job of the Application for a CronJob.
	jobName = "run"
	// unlimitedJobSeconds is the timeout for a job that had none. The operator's default would stop many batch jobs.
	unlimitedJobSeconds = 24 * 60 * 60
)

// draft is one attempt to convert a source.
type draft struct {
	*source
	*Conversion
	// original is a copy of the workload, in which the renames that the notes ask for have been made.
	original *compare.Workload
	main     *corev1.Container
	spec     *steward.ApplicationSpec
	load     *steward.Workload
	// formerNames maps the new name of each renamed ConfigMap to its name in the input.
	formerNames map[string]string
	// routes are the Ingresses and HTTPRoutes that lead to the replaced Service.
	routes []*published
}

func newDraft(s *source, main string, options Options) (*draft, error) {
	original, err := compare.NewWorkload(s.Unstructured)
	if err != nil {
		return nil, err
	}
	app := &Manifest{
		APIVersion: resource.Application.GroupVersion().String(),
		Kind:       resource.Application.Kind,
		Metadata:   metav1.ObjectMeta{Name: s.name, Namespace: s.GetNamespace()},
		Spec:       steward.ApplicationSpec{Team: options.Team, Owner: options.Owner, Workload: &steward.Workload{}},
	}
	d := &draft{
		source: s, Conversion: &Conversion{Workload: nameOf(s.Unstructured), Application: app},
		original: original, spec: &app.Spec, load: app.Spec.Workload, formerNames: map[string]string{},
	}
	containers := original.Template.Spec.Containers
	d.main = &containers[slices.IndexFunc(containers, func(c corev1.Container) bool { return c.Name == main })]
	if options.Live != "" {
		app.Metadata.Annotations = map[string]string{steward.AnnotationAdopt: "true"}
	}
	if account := s.find("ServiceAccount", original.AccountName()); account != nil {
		original.Account = &corev1.ServiceAccount{}
		_, err = compare.Decode(account, original.Account)
	}
	original.IsAutoscaled = slices.ContainsFunc(s.referrers(original.Kind, original.Name), isAutoscaler)
	if svc := s.replaced(); svc != nil {
		d.replace(svc.object)
		err = cmp.Or(err, original.SetService(svc.object))
	}
	d.routes = d.readRoutes()
	return d, err
}

// replace records that the Application replaces an object.
func (d *draft) replace(o *unstructured.Unstructured) { d.With = append(d.With, nameOf(o)) }

// translate fills in the Application.
func (d *draft) translate() error {
	d.handOver()
	if err := d.scaling(); err != nil {
		return err
	}
	d.renameConfigMaps()
	d.renameContainers()
	d.pod()
	d.mainContainer()
	d.sidecars()
	d.mounts()
	if d.original.CronJob != nil {
		d.job()
		return nil
	}
	d.ports()
	d.load.HealthCheck = d.mainCheck()
	d.shutdown()
	d.rollout()
	d.metrics()
	d.route()
	return nil
}

// handOver notes what must happen to a workload that the operator does not adopt. It is the first step.
func (d *draft) handOver() {
	w := d.original
	policy := ptr.Deref(w.StatefulSet, appsv1.StatefulSetSpec{}).PersistentVolumeClaimRetentionPolicy
	switch {
	case policy != nil && (policy.WhenDeleted == "Delete" || policy.WhenScaled == "Delete"):
		d.Require("Remove persistentVolumeClaimRetentionPolicy from %s, and then stop it. With that policy, stopping "+
			"or deleting it deletes its claims.", d.Workload)
	case w.Deployment == nil, w.Name != d.name && w.StopsFirst():
		d.Require("Stop %s, because the operator does not adopt it, and both would run.", d.Workload)
	case w.Name != d.name:
		d.Require("%s is not adopted, because the Application is named %s. Delete it once the new pods are ready.",
			d.Workload, d.name)
	}
}

// containerName returns the name that a container has in the Application's pods.
func (d *draft) containerName(original string) string {
	main := d.name
	if d.original.CronJob != nil {
		main += "-" + jobName
	}
	switch original {
	case d.main.Name:
		return main
	case main, spec.WaitContainer:
		return original + "-sidecar"
	}
	return original
}

// renameContainers updates the variables and annotations that name a container, such as those of AppArmor and Datadog.
func (d *draft) renameContainers() {
	annotations := map[string]string{}
	for key, value := range d.original.Template.Annotations {
		domain, name, _ := strings.Cut(key, "/")
		container, _, _ := strings.Cut(name, ".")
		isPerContainer := strings.HasPrefix(domain, "container.") || domain == "ad.datadoghq.com"
		if isPerContainer {
			key = domain + "/" + d.containerName(container) + strings.TrimPrefix(name, container)
		}
		annotations[key] = value
	}
	d.original.Template.Annotations = annotations
	for _, e := range d.main.Env {
		field := ptr.Deref(e.ValueFrom, corev1.EnvVarSource{}).ResourceFieldRef
		if field != nil && field.ContainerName == d.main.Name {
			field.ContainerName = ""
		}
	}
}

// pod translates the settings of the whole pod.
func (d *draft) pod() {
	w, load := d.original, d.load
	load.ImagePullSecrets = w.PullSecrets()
	load.APIToken = w.HasToken()
	load.NodeSelector, _ = w.NodeSelector()
	load.Tolerations = w.Template.Spec.Tolerations
	load.PriorityClassName = w.Template.Spec.PriorityClassName
	load.FSGroup = ptr.Deref(w.PodSecurity().FSGroup, 0)
	load.PodAnnotations = d.usedMetadata("annotations", w.Template.Annotations)
	load.PodLabels = d.usedMetadata("labels", w.Template.Labels)
	delete(load.PodLabels, spec.LabelInstance)
	delete(load.PodLabels, "app.kubernetes.io/managed-by")
	if load.PodLabels[spec.LabelName] == d.name {
		delete(load.PodLabels, spec.LabelName)
	}
	if w.Account != nil {
		load.ServiceAccountAnnotations = withoutBookkeeping(w.Account.Annotations)
	}
	if d.isRestricted() {
		load.SecurityProfile = "Restricted"
	}
	d.account()
}

// account notes what the Application's ServiceAccount needs in order to have the permissions of the original one.
func (d *draft) account() {
	if name := d.original.AccountName(); name != d.name {
		for _, binding := range d.referrers("ServiceAccount", name) {
			d.Require("Add ServiceAccount %s to the subjects of %s.", d.name, nameOf(binding))
		}
		return
	}
	d.With = append(d.With, "ServiceAccount "+d.name)
	d.Require("Annotate ServiceAccount %s with %s=true, so that the Application takes it over.",
		d.name, steward.AnnotationAdopt)
}

// usedMetadata returns the pod's labels or annotations without those of deployment tools, unless a variable reads them.
func (d *draft) usedMetadata(field string, all map[string]string) map[string]string {
	used := withoutBookkeeping(all)
	for _, c := range d.original.Containers() {
		for _, e := range c.Env {
			ref := ptr.Deref(ptr.Deref(e.ValueFrom, corev1.EnvVarSource{}).FieldRef, corev1.ObjectFieldSelector{})
			key := strings.TrimSuffix(strings.TrimPrefix(ref.FieldPath, "metadata."+field+"['"), "']")
			if value, found := all[key]; found {
				used[key] = value
			}
		}
	}
	return used
}

func withoutBookkeeping(all map[string]string) map[string]string {
	all = maps.Clone(all)
	maps.DeleteFunc(all, func(key, _ string) bool { return compare.IsBookkeeping(key) })
	return all
}

// isRestricted reports whether the main container is hardened, and all containers can run under the restricted profile.
func (d *draft) isRestricted() bool {
	for _, c := range d.original.Containers() {
		s := d.original.Security(c)
		if !*s.RunAsNonRoot || len(s.Capabilities.Add) > 0 || ptr.Deref(s.AllowPrivilegeEscalation, false) {
			return false
		}
	}
	main := d.original.Security(d.main)
	return compare.DropsAll(main) || main.AllowPrivilegeEscalation != nil
}

// rollout translates how the pods are replaced.
func (d *draft) rollout() {
	if d.original.StopsFirst() {
		d.load.Strategy = "Recreate"
	}
	seconds := ptr.Deref(d.original.Deployment, appsv1.DeploymentSpec{}).ProgressDeadlineSeconds
	if seconds != nil && *seconds != compare.DefaultProgressSeconds {
		d.spec.Rollout = &steward.Rollout{Timeout: timeout(int64(*seconds))}
	}
}

// timeout formats a number of seconds, such as 1h30m. It returns the largest timeout for a number beyond that.
func timeout(seconds int64) steward.Timeout {
	text := (time.Duration(min(seconds, 99999*3600)) * time.Second).String()
	return steward.Timeout(strings.NewReplacer("h0m0s", "h", "m0s", "m").Replace(text))
}

// job turns the workload into a scheduled job. The workload runs no pods, and only holds the settings that its job inherits.
func (d *draft) job() {
	cron := d.original.CronJob
	job := steward.Job{
		Name:     jobName,
		Schedule: cron.Schedule,
		TimeZone: ptr.Deref(cron.TimeZone, ""),
		Timeout:  timeout(ptr.Deref(cron.JobTemplate.Spec.ActiveDeadlineSeconds, unlimitedJobSeconds)),
		Suspend:  ptr.Deref(cron.Suspend, false),
	}
	job.Command, d.load.Command = d.load.Command, nil
	job.Args, d.load.Args = d.load.Args, nil
	job.Sidecars, d.load.Sidecars = d.load.Sidecars, nil
	d.load.Replicas = new(int32(0))
	d.setGrace(d.original.GraceSeconds())
	d.spec.Jobs = []steward.Job{job}
}
