package volume

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	batchv1ac "k8s.io/client-go/applyconfigurations/batch/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/defaults"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/restic"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// AnnotationStore is on the schedule of a volume while the operator has no backupStore, and names its ObjectStore.
const AnnotationStore = v1alpha1.Domain + "/backup-store"

// The variables of restic that show which settings a schedule was rendered with.
const (
	envPassword   = "RESTIC_PASSWORD"
	envRepository = "RESTIC_REPOSITORY"
	envAccessKey  = "AWS_ACCESS_KEY_ID"
)

// LacksStore returns why restic cannot run in the namespace, or nil. consequence begins the message.
func LacksStore(snap *live.Snapshot, consequence string) *status.Error {
	var cause string
	switch settings := snap.VolumeSite(); {
	case settings.BackupStore == "", settings.VolumeBackupSecret == "":
		cause = "the operator is installed without backupStore or volumeBackupSecret"
	case snap.Volume.Store == nil:
		cause = fmt.Sprintf("the namespace has no ObjectStore %q", settings.BackupStore)
	case !snap.Volume.Store.IsOnS3():
		cause = fmt.Sprintf("ObjectStore %q is not on S3", settings.BackupStore)
	case !snap.Volume.HasPassword:
		cause = fmt.Sprintf("the namespace has no Secret %q with the key %q", settings.VolumeBackupSecret, site.ResticPasswordKey)
	default:
		return nil
	}
	return status.Waiting("", v1alpha1.ReasonNoBackupStore, "%s, because %s: ask the platform team", consequence, cause)
}

// ResticJob returns a Job that runs a script on the volume. A pod that is evicted is replaced after it has ended.
func ResticJob(
	app *v1alpha1.Application, snap *live.Snapshot, label, script, repository string, variables map[string]string,
) *batchv1ac.JobSpecApplyConfiguration {
	workload := app.Spec.Workload
	store := ptr.Deref(snap.Volume.Store, restic.Store{})
	container := corev1ac.Container().
		WithName(restic.Container).
		WithImage(cmp.Or(snap.Site.ResticImage, site.DefaultResticImage)).
		WithCommand("/bin/sh", "-c", restic.CommonScript+script).
		WithWorkingDir("/").
		WithEnv(resticEnv(snap, store, repository, variables)...).
		WithResources(resticResources(app, snap)).
		WithVolumeMounts(
			corev1ac.VolumeMount().WithName(spec.DataVolume).WithMountPath("/data").WithReadOnly(script == restic.BackupScript),
			corev1ac.VolumeMount().WithName("tmp").WithMountPath("/tmp"))

	// The proxy of a service mesh would keep the Job from ending.
	template := child.Pod(app, snap, label, container, child.ProfileRestricted, defaults.Latest).
		WithLabels(map[string]string{"sidecar.istio.io/inject": "false"}).
		WithAnnotations(map[string]string{"linkerd.io/inject": "disabled", spec.AnnotationMadeFor: repository})
	pod := template.Spec.
		WithRestartPolicy(corev1.RestartPolicyNever).
		WithServiceAccountName(cmp.Or(snap.Site.BackupServiceAccount, app.Name)).
		WithImagePullSecrets(child.LocalReferences(workload.ImagePullSecrets)...).
		WithVolumes(corev1ac.Volume().WithName("tmp").WithEmptyDir(corev1ac.EmptyDirVolumeSource()))
	user := resticUser(app, snap)
	pod.SecurityContext.WithRunAsUser(user).WithRunAsNonRoot(user != 0)
	if user == 0 {
		pod.Containers[0].SecurityContext.Capabilities.WithAdd("CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID")
	} else {
		pod.SecurityContext.WithRunAsGroup(user)
	}
	if ca := store.EndpointCA; ca != nil {
		certificate := corev1ac.KeyToPath().WithKey(ca.Key).WithPath("ca.crt")
		secret := corev1ac.SecretVolumeSource().WithSecretName(ca.Name).WithItems(certificate)
		pod.WithVolumes(corev1ac.Volume().WithName("ca").WithSecret(secret))
		pod.Containers[0].WithVolumeMounts(corev1ac.VolumeMount().WithName("ca").WithMountPath("/ca").WithReadOnly(true)).
			WithEnv(corev1ac.EnvVar().WithName("RESTIC_CACERT").WithValue("/ca/ca.crt"))
	}
	child.InheritReadOnlyRoot(app, pod)
	process := spec.Process{Ref: kinds.Job.Named(label), Application: app, Workload: workload}
	child.SetScheduling(app, pod, process, defaults.Latest)
	child.AttachVolume(app, template, spec.IsPinned(&app.Spec) || guard.UnsharedClaim(app, snap) != nil)
	setLevel(template, cmp.Or(currentLevel(app, snap), wantedLevel(app, snap)))

	return batchv1ac.JobSpec().WithTemplate(template).WithPodFailurePolicy(child.IgnoreEvictions())
}

// resticUser returns the user that restic runs as. Only root can read all files and restore their owners.
func resticUser(app *v1alpha1.Application, snap *live.Snapshot) int64 {
	workload := app.Spec.Workload
	if snap.Restricted || workload.SecurityProfile == child.ProfileRestricted && workload.RunAsUser != 0 {
		return cmp.Or(workload.RunAsUser, child.VolumeGroup)
	}
	return 0
}

// ResticWarnings returns a warning if restic runs neither as root nor as the user of the workload, and if its resources are a guess.
func ResticWarnings(app *v1alpha1.Application, snap *live.Snapshot) (warnings []warning.Warning) {
	if user := resticUser(app, snap); user != 0 && user != app.Spec.Workload.RunAsUser {
		warnings = append(warnings, warning.Data("the namespace admits no root, so files are read and restored as user %d: "+
			"set spec.workload.runAsUser to the user of the image", user))
	}
	if snap.Volume.LimitRangesHidden {
		warnings = append(warnings, warning.Hint("the operator may not read LimitRanges, so restic may request too little for them, "+
			"or too much for a full node: ask the platform team to update its role"))
	}
	return warnings
}

// resticEnv returns the credentials and the address of a repository, and the variables of a script.
func resticEnv(
	snap *live.Snapshot, store restic.Store, repository string, variables map[string]string,
) []*corev1ac.EnvVarApplyConfiguration {
	namespace := corev1ac.ObjectFieldSelector().WithAPIVersion("v1").WithFieldPath("metadata.namespace")
	env := []*corev1ac.EnvVarApplyConfiguration{
		child.SecretEnv(envPassword, snap.Site.VolumeBackupSecret, site.ResticPasswordKey),
		corev1ac.EnvVar().WithName("POD_NAMESPACE").WithValueFrom(corev1ac.EnvVarSource().WithFieldRef(namespace)),
	}
	credentials := map[string]*corev1.SecretKeySelector{
		envAccessKey:            store.S3Credentials.AccessKeyID,
		"AWS_SECRET_ACCESS_KEY": store.S3Credentials.SecretAccessKey,
		"AWS_SESSION_TOKEN":     store.S3Credentials.SessionToken,
		"AWS_DEFAULT_REGION":    store.S3Credentials.Region,
	}
	for _, name := range slices.Sorted(maps.Keys(credentials)) {
		if source := credentials[name]; source != nil {
			env = append(env, child.SecretEnv(name, source.Name, source.Key))
		}
	}
	values := map[string]string{
		envRepository: store.Address(repository),
		"TMPDIR":      "/tmp",
		"PATIENCE":    "30",
		"REPORT":      corev1.TerminationMessagePathDefault,
		"GOMAXPROCS":  "2", // restic's memory grows with the cores that it uses
	}
	maps.Copy(values, variables)
	for _, name := range slices.Sorted(maps.Keys(values)) {
		env = append(env, child.LiteralEnv(name, values[name]))
	}
	return env
}

// OneShotJob returns a Job that runs once for a subject. The existing Job, which may be nil, is replaced if it was made
// for another subject, if its settings have changed before it succeeded, or if it has failed and a retry is asked for.
func OneShotJob(
	app *v1alpha1.Application, snap *live.Snapshot,
	ref kinds.Ref, subject string, desired *batchv1ac.JobSpecApplyConfiguration, existing *batchv1.Job,
) child.Child {
	content, _ := json.Marshal(desired) // an apply configuration has nothing that fails
	hash := spec.Digest(content)
	object := batchv1ac.Job(ref.Name, app.Namespace).
		WithLabels(child.LabelsOf(app, desired.Template.Labels[v1alpha1.LabelApplication])).
		WithAnnotations(map[string]string{spec.AnnotationMadeFor: subject, defaults.AnnotationTemplateHash: hash}).
		WithAnnotations(live.RetryAnnotations(app)).
		WithSpec(desired)
	job := child.Child{
		Ref:       ref,
		Object:    object,
		Lifecycle: child.Once,
		Needs:     []kinds.Ref{spec.Volume(app).Ref, kinds.ServiceAccount.Named(app.Name)},
	}
	if existing != nil {
		hasSucceeded := live.JobCondition(existing, batchv1.JobComplete) != nil
		isOutdated := existing.Annotations[defaults.AnnotationTemplateHash] != hash && !hasSucceeded && !mayFinish(snap, existing, desired)
		job.Obsolete = existing.Annotations[spec.AnnotationMadeFor] != subject || isOutdated || snap.RetriesJob(app, existing)
	}
	return job
}

// mayFinish reports whether an outdated Job is left alone until it ends. Neither the script of a new release nor other
// resources are worth an interruption, but a Job that has not started may be waiting for those resources.
func mayFinish(snap *live.Snapshot, existing *batchv1.Job, desired *batchv1ac.JobSpecApplyConfiguration) bool {
	if live.JobHasEnded(existing) {
		return false
	}
	has := resticContainer(&existing.Spec.Template)
	wants := resticContainer(apply.As[corev1.PodTemplateSpec](desired.Template))
	if equality.Semantic.DeepEqual(has.Resources, wants.Resources) {
		return !slices.Equal(has.Command, wants.Command)
	}
	attempts := snap.Volume.PodsWithLabel(batchv1.ControllerUidLabel, string(existing.UID))
	return slices.ContainsFunc(attempts, func(pod corev1.Pod) bool {
		return pod.Status.Phase == corev1.PodRunning || pod.Status.Phase == corev1.PodSucceeded
	})
}

// resticContainer returns the container that runs restic, or an empty one. Admission may have added others.
func resticContainer(template *corev1.PodTemplateSpec) *corev1.Container {
	for i := range template.Spec.Containers {
		if c := &template.Spec.Containers[i]; c.Name == restic.Container {
			return c
		}
	}
	return &corev1.Container{}
}
