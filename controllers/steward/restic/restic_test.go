package restic_test

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/restic"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
)

func TestAddress(t *testing.T) {
	g := NewWithT(t)
	for want, store := range map[string]restic.Store{
		"s3:https://s3.amazonaws.com/bucket/shop": {DestinationPath: "s3://bucket"},
		"s3:https://example.com/bucket/prod/shop": {DestinationPath: "s3://bucket/prod/", EndpointURL: "https://example.com/"},
	} {
		g.Expect(store.Address("shop")).To(Equal(want))
	}
}

func TestEachExitNamesItsRemedy(t *testing.T) {
	g := NewWithT(t)
	settings := site.Settings{BackupStore: "backups", VolumeBackupSecret: "password"}
	for _, c := range []struct {
		code         int32
		reason, want string
	}{
		{3, "Error", "Make them readable for the user in spec.workload.runAsUser"},
		{10, "Error", "repository does not exist"},
		{11, "Error", "locked by another restic process"},
		{12, "Error", "the password in Secret password"},
		{21, "Error", "Check ObjectStore backups"},
		{22, "Error", "Correct spec.volume.restore"},
		{23, "Error", "Save those files, then delete the claim"},
		{24, "Error", "Raise spec.volume.storage"},
		{25, "Error", "rename its folder in the bucket"},
		{137, "OOMKilled", "Raise spec.workload.resources.limits.memory"},
		{137, "Error", "restic exited with code 137"},
	} {
		exit := &corev1.ContainerStateTerminated{ExitCode: c.code, Reason: c.reason, Message: "private.pdf"}
		pod := &corev1.Pod{}
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{
			{Name: "proxy"}, {Name: restic.Container, State: corev1.ContainerState{Terminated: exit}},
		}
		got := restic.ExplainExit(settings, restic.ExitOf(pod))
		g.Expect(got).To(ContainSubstring(c.want))
		g.Expect(got).NotTo(ContainSubstring("private.pdf"))
	}
}
