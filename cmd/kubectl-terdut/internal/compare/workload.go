package compare

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
	strictjson "sigs.k8s.io/json"
)

// Workload is a Deployment, a StatefulSet or a CronJob, with its Service.
type Workload struct {
	metav1.ObjectMeta
	Kind string
	// Template describes the pods. The claim templates of a StatefulSet appear as the claims of its first pod.
	Template *corev1.PodTemplateSpec
	// Exactly one of Deployment, StatefulSet and CronJob is set.
	Deployment  *appsv1.DeploymentSpec
	StatefulSet *appsv1.StatefulSetSpec
	CronJob     *batchv1.CronJobSpec
	// Service is nil if there is none. Set it with [Workload.SetService].
	Service *corev1.Service
	// Account is the ServiceAccount of the pods. It is nil if it is not known.
	Account *corev1.ServiceAccount
	// IsAutoscaled is true if an autoscaler decides the number of pods.
	IsAutoscaled bool
	// unknown lists the fields that the Go types lack, such as those of a later Kubernetes version.
	unknown []string
}

// Decode reads an object into a Go type, and returns the paths of the fields that the type lacks. It ignores the status.
func Decode(o *unstructured.Unstructured, into any) (unknown []string, err error) {
	fields := maps.Clone(o.Object)
	delete(fields, "status")
	raw, err := json.Marshal(fields)
	if err != nil {
		return nil, err
	}
	problems, err := strictjson.UnmarshalStrict(raw, into, strictjson.DisallowUnknownFields)
	if err != nil {
		return nil, fmt.Errorf("%s %s is not valid: %w", o.GetKind(), o.GetName(), err)
	}
	for _, problem := range problems {
		unknown = append(unknown, problem.(strictjson.FieldError).FieldPath())
	}
	return unknown, nil
}

// NewWorkload decodes a Deployment, a StatefulSet or a CronJob.
func NewWorkload(o *unstructured.Unstructured) (*Workload, error) {
	w := &Workload{Kind: o.GetKind()}
	var err error
	switch w.Kind {
	case "StatefulSet":
		set := &appsv1.StatefulSet{}
		w.unknown, err = Decode(o, set)
		w.ObjectMeta, w.StatefulSet, w.Template = set.ObjectMeta, &set.Spec, &set.Spec.Template
		w.addClaims()
	case "CronJob":
		cron := &batchv1.CronJob{}
		w.unknown, err = Decode(o, cron)
		w.ObjectMeta, w.CronJob, w.Template = cron.ObjectMeta, &cron.Spec, &cron.Spec.JobTemplate.Spec.Template
	default:
		deployment := &appsv1.Deployment{}
		w.unknown, err = Decode(o, deployment)
		w.ObjectMeta, w.Deployment, w.Template = deployment.ObjectMeta, &deployment.Spec, &deployment.Spec.Template
	}
	if err == nil && len(w.Template.Spec.Containers) == 0 {
		err = fmt.Errorf("%s %s has no containers. If it is a Kustomize patch, pass its directory with -k", w.Kind, o.GetName())
	}
	return w, err
}

// addClaims replaces the claim templates of a StatefulSet with volumes for the existing claims of its first pod.
func (w *Workload) addClaims() {
	first := ptr.Deref(w.StatefulSet.Ordinals, appsv1.StatefulSetOrdinals{}).Start
	pod := &w.Template.Spec
	for i := range w.StatefulSet.VolumeClaimTemplates {
		name := w.StatefulSet.VolumeClaimTemplates[i].Name
		claim := &corev1.PersistentVolumeClaimVolumeSource{ClaimName: fmt.Sprintf("%s-%s-%d", name, w.Name, first)}
		pod.Volumes = slices.DeleteFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == name })
		source := corev1.VolumeSource{PersistentVolumeClaim: claim}
		pod.Volumes = append(pod.Volumes, corev1.Volume{Name: name, VolumeSource: source})
	}
}

// SetService decodes the Service of the workload.
func (w *Workload) SetService(o *unstructured.Unstructured) error {
	w.Service = &corev1.Service{}
	unknown, err := Decode(o, w.Service)
	for _, path := range unknown {
		w.unknown = append(w.unknown, "The Service's "+path)
	}
	return err
}

// Containers returns the init containers followed by the other containers.
func (w *Workload) Containers() (all []*corev1.Container) {
	for _, list := range [][]corev1.Container{w.Template.Spec.InitContainers, w.Template.Spec.Containers} {
		for i := range list {
			all = append(all, &list[i])
		}
	}
	return all
}

// IsInit reports whether a container is listed in initContainers.
func (w *Workload) IsInit(c *corev1.Container) bool {
	isSame := func(other corev1.Container) bool { return other.Name == c.Name }
	return slices.ContainsFunc(w.Template.Spec.InitContainers, isSame)
}

// RunsOnce reports whether a container is an init container that must finish before the next container starts.
func (w *Workload) RunsOnce(c *corev1.Container) bool {
	return w.IsInit(c) && ptr.Deref(c.RestartPolicy, "") != corev1.ContainerRestartPolicyAlways
}

// PortNumber resolves the name or number of a container port. It returns 0 if no container has a port with that name.
func (w *Workload) PortNumber(port intstr.IntOrString) int32 {
	if port.Type == intstr.Int {
		return port.IntVal
	}
	for _, c := range w.Containers() {
		if i := slices.IndexFunc(c.Ports, func(p corev1.ContainerPort) bool { return p.Name == port.StrVal }); i >= 0 {
			return c.Ports[i].ContainerPort
		}
	}
	return 0
}

// Target returns the container port to which a Service port forwards, or 0 if the pods have no such port.
func (w *Workload) Target(port corev1.ServicePort) int32 {
	return w.PortNumber(cmp.Or(port.TargetPort, intstr.FromInt32(port.Port)))
}

// Replicas returns the number of pods that the manifest requests. It returns 0 for a CronJob.
func (w *Workload) Replicas() int32 {
	switch {
	case w.Deployment != nil:
		return ptr.Deref(w.Deployment.Replicas, 1)
	case w.StatefulSet != nil:
		return ptr.Deref(w.StatefulSet.Replicas, 1)
	}
	return 0
}

// StopsFirst reports whether an update stops all old pods before it starts a new one.
func (w *Workload) StopsFirst() bool {
	if w.Deployment == nil {
		return w.StatefulSet != nil
	}
	strategy := w.Deployment.Strategy
	surge := ptr.Deref(strategy.RollingUpdate, appsv1.RollingUpdateDeployment{}).MaxSurge
	hasNoSurge := surge != nil && (surge.String() == "0" || surge.String() == "0%")
	return strategy.Type == appsv1.RecreateDeploymentStrategyType || (hasNoSurge && w.Replicas() <= 1 && !w.IsAutoscaled)
}

// AccountName returns the name of the pods' ServiceAccount.
func (w *Workload) AccountName() string {
	return cmp.Or(w.Template.Spec.ServiceAccountName, w.Template.Spec.DeprecatedServiceAccount, "default")
}

// HasToken reports whether the pods receive a token for the Kubernetes API.
func (w *Workload) HasToken() bool {
	byAccount := ptr.Deref(w.Account, corev1.ServiceAccount{}).AutomountServiceAccountToken
	return ptr.Deref(cmp.Or(w.Template.Spec.AutomountServiceAccountToken, byAccount), true)
}

// PullSecrets returns the pull secrets of the pods, which default to those of their ServiceAccount.
func (w *Workload) PullSecrets() []corev1.LocalObjectReference {
	secrets := w.Template.Spec.ImagePullSecrets
	if len(secrets) == 0 && w.Account != nil {
		secrets = w.Account.ImagePullSecrets
	}
	return slices.DeleteFunc(slices.Clone(secrets), func(secret corev1.LocalObjectReference) bool { return secret.Name == "" })
}
