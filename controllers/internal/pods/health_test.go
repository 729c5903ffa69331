package pods

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
)

const healthz = "readinessProbe: {httpGet: {path: '/healthz?token=canary', port: http}}"

func runningSince(clock string) string {
	return "state: {running: {startedAt: '2026-01-01T" + clock + ":00Z'}}"
}

func TestSlowStartNamesItsCheckAndIsNoFailure(t *testing.T) {
	const startup = ", startupProbe: {httpGet: {path: /live, port: 81}}"
	g := NewWithT(t)
	for _, c := range []struct{ probes, started, want string }{
		{healthz, "true", "GET /healthz on port 8080"},
		{healthz + startup, "true", "GET /healthz on port 8080"},
		{healthz + startup, "false", "GET /live on port 81"},
		{"readinessProbe: {tcpSocket: {port: http}}", "true", "a connection to port 8080"},
		{"readinessProbe: {grpc: {port: 9000}}", "true", "gRPC on port 9000"},
		{"readinessProbe: {exec: {command: [check, canary]}}", "true", "a command"},
	} {
		pod := shopPod(t, c.probes, runningSince("10:00")+", started: "+c.started)
		got := unavailable(readyDeployment(2, down), []corev1.Pod{pod})
		g.Expect(got.Reason).To(Equal(Starting))
		g.Expect(got.Stalled).To(BeFalse())
		g.Expect(got.Message).To(HavePrefix("0 of 2 pods are ready, and container shop has not passed its health check (%s). ", c.want))
	}
}

func TestCheckThatFailsLaterIsNamed(t *testing.T) {
	got := unavailable(readyDeployment(1, settled), []corev1.Pod{shopPod(t, healthz, runningSince("09:00"))})
	NewWithT(t).Expect(got.Reason + ": " + got.Message).To(HavePrefix(
		"PodNotReady: 0 of 1 pods are ready, and container shop fails its health check (GET /healthz on port 8080). "))
}

func TestCorrectedCheckIsNamed(t *testing.T) {
	old := shopPod(t, "readinessProbe: {httpGet: {path: /wrong, port: http}}", runningSince("10:00"))
	corrected := shopPod(t, healthz, runningSince("10:05"))
	for _, pods := range [][]corev1.Pod{{old, corrected}, {corrected, old}} {
		NewWithT(t).Expect(FindUnready(pods).Message).To(ContainSubstring("/healthz"))
	}
}
