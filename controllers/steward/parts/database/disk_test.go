package database

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
)

func TestFullDisk(t *testing.T) {
	now := time.Date(2026, 12, 3, 9, 0, 0, 0, time.UTC)
	crashed := corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: "shop-db-2"}}
	crashed.Status.ContainerStatuses = []corev1.ContainerStatus{
		{LastTerminationState: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 4}}},
	}
	for name, c := range map[string]struct {
		capacity, grown, refusal string
		want                     string
		stalled                  bool
	}{
		"not raised": {"2Gi", "", "", "the disk of shop-db-2 is full. Raise spec.database.storage above 2Gi", true},
		"refused": {
			"1Gi", "", "no resize", `no resize. Ask the platform team to enable allowVolumeExpansion on StorageClass "local"`, true,
		},
		"growing":        {"1Gi", "2026-12-03T08:59:00Z", "", "being expanded to 2Gi", false},
		"restarting":     {"2Gi", "2026-12-03T08:56:00Z", "", "restarts within five minutes", false},
		"never grows":    {"1Gi", "2026-12-03T08:00:00Z", "", `StorageClass "local" has not expanded the disk from 1Gi`, true},
		"full once more": {"2Gi", "2026-12-03T08:00:00Z", "", "Raise spec.database.storage above 2Gi", true},
	} {
		var disks []Disk
		for _, instance := range []string{"shop-db-1", "shop-db-2"} {
			claim := &corev1.PersistentVolumeClaim{}
			claim.Name = instance
			claim.Annotations = map[string]string{annotationGrown: c.grown}
			claim.Spec.StorageClassName = new("local")
			claim.Status.Capacity = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse(c.capacity)}
			disks = append(disks, Disk{Claim: claim, Rejection: c.refusal})
		}
		cluster := &cnpg.Cluster{}
		cluster.Spec.Storage.Size = "2Gi"
		problem := fullDiskProblem(cluster, disks, []corev1.Pod{crashed}, now)
		NewWithT(t).Expect(problem.Message).To(ContainSubstring(c.want), name)
		NewWithT(t).Expect(problem.Stalled).To(Equal(c.stalled), name)
	}
}

func TestFullDiskBlamesNoInstanceThatIsStarting(t *testing.T) {
	cluster := &cnpg.Cluster{}
	cluster.Name = "shop-db"
	var disks []Disk
	for _, instance := range []string{"shop-db-1", "shop-db-2"} {
		disks = append(disks, Disk{Claim: &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Name: instance}}})
	}
	problem := fullDiskProblem(cluster, disks, nil, time.Now())
	NewWithT(t).Expect(problem.Message).To(HavePrefix("the disk of shop-db is full"))
}

func TestFullDiskNamesTheStandbyThatKeepsWAL(t *testing.T) {
	cluster := &cnpg.Cluster{}
	cluster.Status.CurrentPrimary = "shop-db-1"
	cluster.Status.InstanceNames = []string{"shop-db-1", "shop-db-2", "shop-db-3"}
	full := corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: "shop-db-2"}}
	full.Status.ContainerStatuses = []corev1.ContainerStatus{
		{State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: exitDiskFull}}},
	}
	g := NewWithT(t)
	g.Expect(fullDiskProblem(cluster, nil, []corev1.Pod{full}, time.Now()).Message).To(ContainSubstring("if shop-db-3 does not recover"))
	cluster.Spec.PostgreSQL.Parameters.MaxSlotWAL = "1GB"
	g.Expect(fullDiskProblem(cluster, nil, []corev1.Pod{full}, time.Now()).Message).NotTo(ContainSubstring("standby"))
}
