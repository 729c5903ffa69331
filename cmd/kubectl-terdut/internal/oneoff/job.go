// Package oneoff runs a command in a pod of its own, beside the processes of an Application.
//
// The pod belongs to a Job whose deadline is a lease: the plugin moves it on while it runs. If the plugin vanishes, Kubernetes
// stops the pod at the deadline, and later deletes the Job. That needs nothing of the image, and nothing of the operator.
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
	// lease is how long a Job runs after the last sign of life of the plugin.
	lease = 90 * time.Second
	// keepEnded is how long a Job stays after its end if nobody deletes it, and keepDetached the same for one that was detached.
	keepEnded    = 5 * time.Minute
	keepDetached = 24 * time.Hour
	// grace is the time between SIGTERM and SIGKILL.
	grace = 10 * time.Second
	// neverReady is a readiness gate that nobody opens, so that no Service sends traffic, whatever it selects.
	neverReady = steward.Domain + "/serves"
)

// Command is what Run runs.
type Command struct {
	Args []string
	// KeepEntrypoint passes Args to the command of the workload or the entrypoint of its image, in place of replacing it.
	KeepEntrypoint bool
	// TTY needs Stdin.
	Stdin, TTY, Detach bool
}

// job returns the Job for a pod whose first container is the command. kind is run, psql or dump.
//
// The pod has the labels by which NetworkPolicies admit a process, and by which the operator keeps the data that it uses.
// It lacks the one that Services, ReplicaSets, autoscalers and disruption budgets select.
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
			Namespace:       app.Namespace,
			Name:            fmt.Sprintf("%s.%s-%s", app.Name, kind, suffix), // alerts take no name with a dot for that of a process
			Labels:          own,
			OwnerReferences: []metav1.OwnerReference{owner}, // not as its controller, or the operator would prune it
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

// commandPod returns the template of a workload with a command in place of its program. shared is the ConfigMap of the Application.
func commandPod(
	app *steward.Application, workload *corev1.PodTemplateSpec, shared *corev1.ConfigMap, command Command,
) (*corev1.PodTemplateSpec, error) {
	template := workload.DeepCopy()
	pod := &template.Spec
	i := slices.IndexFunc(pod.Containers, func(c corev1.Container) bool { return c.Name == app.Name })
	if i < 0 {
		return nil, fmt.Errorf("the pods of %s have no container of that name: see kubectl terdut doctor", app.Name)
	}
	pod.Containers[0], pod.Containers[i] = pod.Containers[i], pod.Containers[0]
	pod.TopologySpreadConstraints = nil
	live.SetStopGate(pod, false)
	// A sidecar may probe the program that does not run here. It keeps its startup probe, for which the command waits.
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
	main.TTY = command.TTY
	main.Args = verbatim(command.Args)
	if !command.KeepEntrypoint {
		main.Command = main.Args
		main.Args = nil
	}
	pod.InitContainers = append(process.CommandWait(app, shared, main.Resources), pod.InitContainers...)
	return template, nil
}

// verbatim returns arguments in which the kubelet replaces neither $(NAME) nor $$.
func verbatim(args []string) (escaped []string) {
	for _, arg := range args {
		escaped = append(escaped, strings.ReplaceAll(arg, "$", "$$"))
	}
	return escaped
}
