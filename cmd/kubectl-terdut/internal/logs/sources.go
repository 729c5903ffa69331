package logs

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/podstate"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/podstream"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

const (
	// workload is the name by which users select the logs of the main process, spec.workload.
	workload = "workload"
	// commands is the name by which users select the logs of pods started by `kubectl terdut run`. These logs are only
	// shown on request.
	commands = "run"
)

// source is a container whose log is available.
type source struct {
	podstream.Container
	prefix string
	// instance is the ID of the container instance that wrote the log. It changes whenever the container restarts.
	instance  string
	isRunning bool
}

// Processes returns the process names that a user can select logs by: one for each process in the Application's spec,
// and "run" for one-off commands.
func Processes(app *steward.Application) (names []string) {
	for _, p := range spec.Processes(app) {
		if p.IsWorkload() {
			names = append(names, workload)
		} else {
			names = append(names, strings.TrimPrefix(p.Name, app.Name+"-"))
		}
	}
	return append(names, commands)
}

// processOf returns the name of the process that a pod belongs to. It returns "" for a pod of the Application's cache.
func processOf(app string, pod *corev1.Pod) string {
	switch label := pod.Labels[steward.LabelApplication]; {
	case label == app:
		return workload
	case pod.Labels[steward.LabelProcessOf] != app:
		return ""
	case pod.Labels[steward.LabelCommand] != "":
		return pod.Labels[steward.LabelCommand]
	default:
		return strings.TrimPrefix(label, app+".")
	}
}

func (r *Reader) pods(ctx context.Context) ([]corev1.Pod, error) {
	list := &corev1.PodList{}
	err := r.Client.List(ctx, list, client.InNamespace(r.App.Namespace), client.MatchingLabels(spec.OwnPods(r.App)))
	return list.Items, err
}

// checkProcesses returns an error if the user selected an unknown process. A process is known if it is in the spec, or
// if one of its pods still exists from an earlier revision.
func (r *Reader) checkProcesses(pods []corev1.Pod) error {
	known := sets.New(Processes(r.App)...)
	for i := range pods {
		known.Insert(processOf(r.App.Name, &pods[i]))
	}
	known.Delete("")
	for _, name := range r.Processes {
		if !known.Has(name) {
			return fmt.Errorf("%s has no process named %q. Choose one of: %s",
				r.App.Name, name, strings.Join(sets.List(known), ", "))
		}
	}
	return nil
}

// sources returns the containers of the selected processes whose logs are available.
func (r *Reader) sources(pods []corev1.Pod) (all []source) {
	for i := range pods {
		pod := &pods[i]
		process := processOf(r.App.Name, pod)
		isDefault := len(r.Processes) == 0 && process != "" && pod.Labels[steward.LabelCommand] == ""
		if !isDefault && !slices.Contains(r.Processes, process) {
			continue
		}
		for _, status := range podstate.Containers(pod) {
			s := source{
				Container: podstream.Container{Namespace: pod.Namespace, Pod: pod.Name, Name: status.Name},
				prefix:    process + "." + pod.Name[max(len(pod.Name)-5, 0):],
				instance:  r.instance(&status),
				isRunning: status.State.Running != nil,
			}
			if status.Name != r.App.Name && status.Name != r.App.Name+"-"+process {
				s.prefix += "/" + status.Name
			}
			if s.instance != "" {
				all = append(all, s)
			}
		}
	}
	return all
}

// instance returns the ID of the container instance whose log the kubelet would serve. That is the last terminated
// instance if Previous is set or the container is waiting to restart, and the current instance otherwise. It returns ""
// if there is no log yet.
func (r *Reader) instance(status *corev1.ContainerStatus) string {
	switch last := status.LastTerminationState.Terminated; {
	case !r.Previous && status.State.Waiting == nil:
		return status.ContainerID
	case last != nil:
		return last.ContainerID
	}
	return ""
}
