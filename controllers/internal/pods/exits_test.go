package pods

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"
)

const (
	outOfMemory = "ran out of memory (OOMKilled). Raise its memory limit of 64Mi"
	notStarted  = "could not be started. Check its command and args, and inspect the pod with kubectl -n oncall describe pod terdut-0"
)

// shopPod returns a pod that has been unready since 10:00. fields and state are YAML for the spec and status of its container.
func shopPod(t *testing.T, fields, state string) corev1.Pod {
	t.Helper()
	pod := podWith(t, `
conditions: [{type: Ready, status: 'False', lastTransitionTime: '2026-01-01T10:00:00Z'}]
containerStatuses: [{name: shop, `+state+`}]`)
	manifest := `
restartPolicy: Always
containers: [{name: shop, ports: [{name: http, containerPort: 8080}], resources: {limits: {memory: 64Mi}}, ` + fields + `}]`
	NewWithT(t).Expect(yaml.UnmarshalStrict([]byte(manifest), &pod.Spec)).To(Succeed())
	return pod
}

func TestFailure(t *testing.T) {
	g := NewWithT(t)
	for _, c := range []struct{ ended, want string }{
		{"null", "has failed. Check its logs with kubectl -n oncall logs terdut-0"},
		{"{exitCode: 3, reason: Error}", "has failed with exit code 3 (Error). Check its logs with kubectl -n oncall logs terdut-0"},
		{"{exitCode: 137, reason: OOMKilled}", outOfMemory},
		{"{exitCode: 128, reason: StartError, message: container init was OOM-killed}", outOfMemory},
		{"{exitCode: 128, reason: StartError}", notStarted},
	} {
		pod := shopPod(t, "", "state: {terminated: "+c.ended+"}")
		pod.Spec.RestartPolicy = corev1.RestartPolicyNever
		g.Expect(Failure(&pod)).To(Equal(c.want))
		g.Expect(Problem([]corev1.Pod{pod})).To(BeNil(), "a Job that has failed is not stuck")
	}
}

func TestFailureOfAnInitContainer(t *testing.T) {
	g := NewWithT(t)
	const because = "has failed because init container setup "
	failedPod := func(main, init string) *corev1.Pod {
		pod := shopPod(t, "", "state: "+main)
		pod.Spec.InitContainers = []corev1.Container{{Name: "setup", Resources: pod.Spec.Containers[0].Resources}}
		pod.Status.InitContainerStatuses = podWith(t,
			"initContainerStatuses: [{name: setup, state: {terminated: "+init+"}}]").Status.InitContainerStatuses
		return &pod
	}
	for ended, want := range map[string]string{
		"{exitCode: 3}":                       because + "exited with code 3. Check its logs with kubectl -n oncall logs terdut-0 -c setup",
		"{exitCode: 137, reason: OOMKilled}":  because + outOfMemory,
		"{exitCode: 128, reason: StartError}": because + notStarted,
	} {
		g.Expect(Failure(failedPod("{waiting: {reason: PodInitializing}}", ended))).To(Equal(want))
	}

	const ownFailure = "has failed with exit code 3"
	g.Expect(Failure(failedPod("{terminated: {exitCode: 3}}", "{exitCode: 0}"))).To(HavePrefix(ownFailure))
	withSidecar := failedPod("{terminated: {exitCode: 3}}", "{exitCode: 137}")
	withSidecar.Spec.InitContainers[0].RestartPolicy = new(corev1.ContainerRestartPolicyAlways)
	g.Expect(Failure(withSidecar)).To(HavePrefix(ownFailure))
}

func TestRestartsNameTheirCause(t *testing.T) {
	const (
		startup    = "startupProbe: {httpGet: {path: /live, port: http}, periodSeconds: 5, failureThreshold: 120}"
		killed     = "{terminated: {exitCode: 137, reason: OOMKilled}}"
		startError = "{terminated: {exitCode: 128, reason: StartError}}"
		crashes    = "CrashLooping: container shop of pod terdut-0 "
		invalid    = "PodConfigInvalid: container shop of pod terdut-0 "
		seeLog     = ". Check its logs with kubectl -n oncall logs terdut-0 --previous"
	)
	ran := func(from, to string) string {
		return "restartCount: 1, lastState: {terminated: {exitCode: 2, " +
			"startedAt: '2026-01-01T" + from + ":00Z', finishedAt: '2026-01-01T" + to + ":00Z'}}"
	}
	for _, c := range []struct{ state, want string }{
		{"state: " + killed, crashes + outOfMemory},
		{"restartCount: 2, lastState: " + killed, crashes + outOfMemory},
		{"restartCount: 2, state: {running: {startedAt: '2026-01-01T09:00:00Z'}}, lastState: " + killed, ""},
		{"state: {waiting: {reason: RunContainerError}}, lastState: " + startError, invalid + notStarted},
		{"restartCount: 2, state: {waiting: {reason: CrashLoopBackOff}}, lastState: " + startError, invalid + notStarted},
		{"state: {terminated: {exitCode: 2}}", ""},
		{ran("10:00", "10:01"), crashes + "exited with code 2" + seeLog},
		{ran("09:50", "10:00"), crashes + "exited with code 2" + seeLog},
		{ran("10:00", "11:00"), crashes + "exited with code 2" + seeLog},
		{ran("10:00", "10:10"), crashes + "was restarted because it did not pass its health check (GET /live on port 8080)" + seeLog},
	} {
		got := ""
		if found := Problem([]corev1.Pod{shopPod(t, startup, c.state)}); found != nil {
			got = found.Reason + ": " + found.Message
		}
		NewWithT(t).Expect(got).To(Equal(c.want), c.state)
	}
}
