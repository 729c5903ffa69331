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
	// workload is the name of the process spec.workload.
	workload = "workload"
	// commands is that of the pods of kubectl terdut run, which are shown only if they are asked for.
	commands = "run"
)

// source is a container that has a log.
type source struct {
	podstream.Container
	prefix string
	// instance identifies the start of the container that the log is of.
	instance  string
	isRunning bool
}

// Processes returns the names of the processes in the spec of an Application.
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

// processOf returns the process of a pod, or "" for one of the cache.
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

// checkProcesses returns an error for a process that neither the spec nor a pod of an earlier revision has.
func (r *Reader) checkProcesses(pods []corev1.Pod) error {
	known := sets.New(Processes(r.App)...)
	for i := range pods {
		known.Insert(processOf(r.App.Name, &pods[i]))
	}
	known.Delete("")
	for _, name := range r.Processes {
		if !known.Has(name) {
			return fmt.Errorf("%s has no process %q: use %s", r.App.Name, name, strings.Join(sets.List(known), ", "))
		}
	}
	return nil
}

// sources returns the containers of the chosen processes that have a log.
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

// instance returns the ID of the container whose log the kubelet gives, or "" if there is none.
func (r *Reader) instance(status *corev1.ContainerStatus) string {
	switch last := status.LastTerminationState.Terminated; {
	case !r.Previous && status.State.Waiting == nil:
		return status.ContainerID
	case last != nil:
		return last.ContainerID
	}
	return ""
}
