package status

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
)

// workload is the name under which the main process of an Application is shown.
const workload = "workload"

// group identifies a row in the table of pods: all pods of one process that have the same image and state.
type group struct{ process, image, state string }

func groupOf(app string, pod *corev1.Pod) group {
	// The label's value is <app>, <app>.<process> or <app>-cache.
	process := strings.TrimLeft(strings.TrimPrefix(pod.Labels[steward.LabelApplication], app), ".-")
	return group{cmp.Or(process, workload), ownImage(pod, process), state(pod)}
}

// ownImage returns the image of the container that the operator added to the pod. It finds the container by name,
// because a service mesh may have inserted its proxy as the first container. The name is <app> or <app>-<process>, or
// the plain process name for a cache with a single instance.
func ownImage(pod *corev1.Pod, process string) string {
	name := strings.ReplaceAll(pod.Labels[steward.LabelApplication], ".", "-")
	i := slices.IndexFunc(pod.Spec.Containers, func(c corev1.Container) bool { return c.Name == name || c.Name == process })
	return pod.Spec.Containers[max(i, 0)].Image
}

// compare orders groups of pods by process, image and state. The workload sorts before all other processes.
func (g group) compare(other group) int {
	rank := func(process string) string { return strings.TrimPrefix(process, workload) }
	return cmp.Or(cmp.Compare(rank(g.process), rank(other.process)), cmp.Compare(g.image, other.image), cmp.Compare(g.state, other.state))
}

// processes returns the table of an Application's pods. Pods with the same process, image and state share a row, except
// in wide output, which lists each pod.
func processes(app string, pods []corev1.Pod, style Style) string {
	members := map[group][]*corev1.Pod{}
	for i := range pods {
		g := groupOf(app, &pods[i])
		members[g] = append(members[g], &pods[i])
	}
	var rows [][]string
	for _, g := range slices.SortedFunc(maps.Keys(members), group.compare) {
		if !style.Wide {
			rows = append(rows, []string{g.process, strconv.Itoa(len(members[g])), g.state, restarts(members[g]...), g.image})
			continue
		}
		for _, pod := range members[g] {
			age := style.age(pod.CreationTimestamp.Time, "")
			rows = append(rows, []string{g.process, pod.Name, g.state, restarts(pod), g.image, cmp.Or(pod.Spec.NodeName, "-"), age})
		}
	}
	if style.Wide {
		return terminal.Table([]string{"PROCESS", "POD", "STATE", "RESTARTS", "IMAGE", "NODE", "AGE"}, rows)
	}
	header := []string{"PROCESS", "PODS", "STATE", "RESTARTS", "IMAGE"}
	return terminal.ImageTable(header, rows, len(header)-1, style.Width)
}

func containers(pod *corev1.Pod) []corev1.ContainerStatus {
	return slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses)
}

func restarts(pods ...*corev1.Pod) string {
	count := 0
	for _, pod := range pods {
		for _, c := range containers(pod) {
			count += int(c.RestartCount)
		}
	}
	return strconv.Itoa(count)
}

// state summarizes the status of a pod in one word, such as "Ready" or "CrashLoopBackOff".
func state(pod *corev1.Pod) string {
	switch {
	case pod.Status.Phase == corev1.PodSucceeded:
		return "Completed"
	case pod.Status.Phase == corev1.PodFailed:
		return cmp.Or(pod.Status.Reason, "Failed")
	case pod.DeletionTimestamp != nil:
		return "Terminating"
	}
	for _, c := range containers(pod) {
		if c.State.Waiting != nil && c.State.Waiting.Reason != "" {
			return c.State.Waiting.Reason
		}
	}
	for _, c := range pod.Status.Conditions {
		switch {
		case c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue:
			return "Ready"
		case c.Type == corev1.PodScheduled && c.Reason == corev1.PodReasonUnschedulable:
			return c.Reason
		}
	}
	if pod.Status.Phase == corev1.PodRunning {
		return "NotReady"
	}
	return "Pending"
}
