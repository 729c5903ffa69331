// Package oneoff runs a one-off command, such as a console, psql or pg_dump, in a separate pod next to the processes of
// an Application. Start reading at [Runner.Run] and at inPod in session.go.
//
// The pod belongs to a Job whose activeDeadlineSeconds acts as a lease: the plugin keeps extending the deadline while
// it runs. If the plugin crashes or loses its connection, Kubernetes stops the pod at the deadline and later deletes
// the Job. This cleanup depends on neither the container image nor the operator.
package oneoff

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

const (
	// lease is how long the Job of a command keeps running after the plugin last extended its deadline.
	lease = 90 * time.Second
	// keepEnded is how long Kubernetes keeps a finished Job that the plugin did not delete. keepDetached is how long it
	// keeps the finished Job of a detached command.
	keepEnded    = 5 * time.Minute
	keepDetached = 24 * time.Hour
	// grace is the termination grace period of the pod: the time between SIGTERM and SIGKILL.
	grace = 10 * time.Second
	// neverReady is a readiness gate whose condition is never set. The pod therefore never becomes ready, and receives
	// no traffic even from a Service whose selector matches it.
	neverReady = steward.Domain + "/serves"
)

// Command describes a one-off command for [Runner.Run].
type Command struct {
	// Args is the command line to run. The kubelet does not expand $(NAME) references in it.
	Args []string
	// KeepEntrypoint passes Args as arguments to the workload's command, or to the image's entrypoint if the workload
	// sets no command. By default, Args replaces the command.
	KeepEntrypoint bool
	// Stdin connects the user's input to the command. TTY allocates a terminal, and requires Stdin. Detach leaves the
	// command running in the background once it has started.
	Stdin, TTY, Detach bool
}

// job returns the Job that runs a one-off command. The first container of the template is the command, and kind is
// "run", "psql" or "dump".
//
// The pod carries the labels of the Application's processes, so NetworkPolicies allow its traffic and the operator does
// not remove data that the pod is using. The pod does not carry the label that Services, ReplicaSets, autoscalers and
// PodDisruptionBudgets select on.
func job(app *steward.Application, kind, suffix string, template *corev1.PodTemplateSpec, limit time.Duration) *batchv1.Job {
	own := map[string]string{steward.LabelProcessOf: app.Name, steward.LabelCommand: kind}
	podLabels := spec.OwnPods(app)
	maps.Copy(podLabels, template.Labels)
	maps.Copy(podLabels, own)
	delete(podLabels, steward.LabelApplication)
	delete(podLabels, appsv1.DefaultDeploymentUniqueLabelKey)

	pod := *template.Spec.DeepCopy()
	pod.RestartPolicy = corev1.RestartPolicyNever
	pod.ActiveDeadlineSeconds = ptr.To(seconds(limit))
	pod.TerminationGracePeriodSeconds = ptr.To(seconds(grace))
	pod.ReadinessGates = []corev1.PodReadinessGate{{ConditionType: neverReady}}
	owner := metav1.OwnerReference{APIVersion: steward.SchemeGroupVersion.String(), Kind: "Application", Name: app.Name, UID: app.UID}
	return &batchv1.Job{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: app.Namespace,
			// The name contains a dot so that alerting rules never mistake this Job for a Job of one of the
			// Application's processes.
			Name:   fmt.Sprintf("%s.%s-%s", app.Name, kind, suffix),
			Labels: own,
			// The Application is an owner but not the controller. Otherwise the operator would prune the Job.
			OwnerReferences: []metav1.OwnerReference{owner},
		},
		Spec: batchv1.JobSpec{
			BackoffLimit:            ptr.To[int32](0),
			ActiveDeadlineSeconds:   ptr.To(seconds(lease)),
			TTLSecondsAfterFinished: ptr.To(int32(seconds(keepEnded))),
			Template: corev1.PodTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{Labels: podLabels, Annotations: template.Annotations},
				Spec:       pod,
			},
		},
	}
}

func seconds(d time.Duration) int64 { return int64(math.Ceil(d.Seconds())) }

// commandPod returns a copy of the workload's pod template in which the main container runs a one-off command instead
// of the service. The parameter `shared` is the ConfigMap that has the same name as the Application.
func commandPod(
	app *steward.Application, workload *corev1.PodTemplateSpec, shared *corev1.ConfigMap, command Command,
) (*corev1.PodTemplateSpec, error) {
	template := workload.DeepCopy()
	pod := &template.Spec
	i := slices.IndexFunc(pod.Containers, func(c corev1.Container) bool { return c.Name == app.Name })
	if i < 0 {
		return nil, fmt.Errorf("the pods of %s have no container named after the Application. Run kubectl terdut doctor",
			app.Name)
	}
	pod.Containers[0], pod.Containers[i] = pod.Containers[i], pod.Containers[0]
	pod.TopologySpreadConstraints = nil
	live.SetStopGate(pod, false)
	// Remove all readiness and liveness probes, because even a sidecar's probe may check the service, which does not
	// run in this pod. Sidecars keep their startup probes, so that the command does not start before they are up.
	for _, containers := range [][]corev1.Container{pod.InitContainers, pod.Containers} {
		for j := range containers {
			containers[j].ReadinessProbe = nil
			containers[j].LivenessProbe = nil
		}
	}

	main := &pod.Containers[0]
	main.StartupProbe = nil
	main.Lifecycle = nil
	main.Ports = nil
	main.Stdin = command.Stdin
	main.StdinOnce = command.Stdin
	main.Args = verbatim(command.Args)
	if !command.KeepEntrypoint {
		main.Command = main.Args
		main.Args = nil
	}
	pod.InitContainers = append(process.CommandWait(app, shared, main.Resources), pod.InitContainers...)
	return template, nil
}

// verbatim escapes every "$" in args, so that the kubelet does not expand $(NAME) or reduce $$ to $.
func verbatim(args []string) (escaped []string) {
	for _, arg := range args {
		escaped = append(escaped, strings.ReplaceAll(arg, "$", "$$"))
	}
	return escaped
}
