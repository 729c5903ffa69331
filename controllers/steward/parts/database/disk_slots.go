package database

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	batchv1ac "k8s.io/client-go/applyconfigurations/batch/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/staging"
)

// A replication slot whose consumer is gone retains WAL until the disk is full. PostgreSQL is then stopped and cannot be
// asked for its slots, so a Job reads their names from the primary's disk.

// slotScript reports the number of WAL files, followed by the slots that do not belong to CloudNativePG's standbys.
const slotScript = `set -e
cd "$1"
set -- pg_wal/????????????????????????
result=$#
for slot in pg_replslot/*; do
  case $slot in
    */_cnpg_* | *.tmp) ;;
    *) [ ! -d "$slot" ] || result="$result ${slot#*/}" ;;
  esac
done
echo "$result" >"$RESULT"
`

const (
	walFileSize = 16 << 20
	// ordinaryWAL is PostgreSQL's default for max_wal_size. A database may have that much WAL without any slot.
	ordinaryWAL = 1 << 30
)

// slotResult matches the result of slotScript if it names at least one slot.
var slotResult = regexp.MustCompile(`^(\d+) ([a-z0-9_ ]+)\n$`)

func slotCheckRef(app *v1alpha1.Application) kinds.Ref {
	return kinds.Job.Named(spec.Database(app).Name + "-slots")
}

// renderSlotCheck returns the Job that runs slotScript while a disk is full. There is no such Job on nodes with SELinux,
// where a second pod would change the label of the database's files.
func renderSlotCheck(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) []child.Child {
	if !hasFullDisk(app, snap) || !cnpg.HasStarted(snap.Database) || snap.Site.SELinux {
		return nil
	}
	cluster := snap.Database
	primary := cluster.Status.CurrentPrimary
	container := corev1ac.Container().WithName("postgres").WithImage(staging.RunningImage(cluster)).
		WithCommand("sh", "-c", slotScript, "sh", "/data/pgdata").
		WithEnv(child.LiteralEnv("RESULT", corev1.TerminationMessagePathDefault)).
		WithResources(child.ClientResources(facts.LimitRanges, 1)).
		WithVolumeMounts(corev1ac.VolumeMount().WithName("data").WithMountPath("/data").WithReadOnly(true))
	template := staging.HelperPod(app, cluster, container)
	besidePrimary := corev1ac.PodAffinityTerm().WithTopologyKey(corev1.LabelHostname).
		WithLabelSelector(metav1ac.LabelSelector().WithMatchLabels(map[string]string{cnpg.LabelInstance: primary}))
	claim := corev1ac.PersistentVolumeClaimVolumeSource().WithClaimName(primary).WithReadOnly(true)
	template.Spec.
		WithVolumes(corev1ac.Volume().WithName("data").WithPersistentVolumeClaim(claim)).
		WithAffinity(corev1ac.Affinity().WithPodAffinity(
			corev1ac.PodAffinity().WithRequiredDuringSchedulingIgnoredDuringExecution(besidePrimary)))
	child.InheritReadOnlyRoot(app, template.Spec)
	ref := slotCheckRef(app)
	job := batchv1ac.Job(ref.Name, app.Namespace).
		WithLabels(child.LabelsOf(app, template.Labels[v1alpha1.LabelApplication])).
		WithSpec(batchv1ac.JobSpec().WithBackoffLimit(1).WithActiveDeadlineSeconds(300).WithTemplate(template))
	return []child.Child{{Ref: ref, Object: job, Lifecycle: child.Once}}
}

func describeSlots(cluster *cnpg.Cluster, result string) string {
	match := slotResult.FindStringSubmatch(result)
	if match == nil || cnpg.ArchivingError(cluster) != "" {
		return ""
	}
	files, _ := strconv.ParseInt(match[1], 10, 32)
	size := files * walFileSize
	if size <= min(ordinaryWAL, spec.QuantityBytes(cluster.Spec.Storage.Size)/2) {
		return ""
	}
	return fmt.Sprintf(". The disk holds %d MB of WAL, which PostgreSQL keeps for replication slot %s. Once the "+
		"database runs again, restart the slot's consumer, or ask the platform team to drop the slot",
		size>>20, strings.Join(strings.Fields(match[2]), " or "))
}
