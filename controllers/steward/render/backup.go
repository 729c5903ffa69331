package render

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

const backupPlugin = "barman-cloud.cloudnative-pg.io"

type plugin struct {
	Name          string `json:"name"`
	IsWALArchiver bool   `json:"isWALArchiver"`
	Parameters    struct {
		Store string `json:"barmanObjectName"`
		// ServerName is the folder in the store. Without it, that is the name of the Cluster.
		ServerName string `json:"serverName,omitempty"`
	} `json:"parameters"`
}

type scheduledBackupSpec struct {
	Cluster   corev1.LocalObjectReference `json:"cluster"`
	Schedule  string                      `json:"schedule"`
	Immediate bool                        `json:"immediate"`
	Suspend   bool                        `json:"suspend,omitempty"`
	Method    string                      `json:"method"`
	Plugin    corev1.LocalObjectReference `json:"pluginConfiguration"`
}

// archiver returns a copy of the configuration of the backup plugin, or nil.
func (s ClusterSpec) archiver() *plugin {
	for _, p := range s.Plugins {
		if p.Name == backupPlugin {
			return &p
		}
	}
	return nil
}

// archives reports whether the database has the backup plugin. It is added only once its store exists,
// because without one it stops CloudNativePG, failover included. It stays if the store disappears.
func (r *renderer) archives() bool {
	return r.effective.BackupSchedule != "" && r.in.Site.BackupStore != "" &&
		(r.in.BackupStoreExists || r.liveCluster().previous().archiver() != nil)
}

// plugins returns the plugins of the database. Each life and each major version of a database has
// an archive of its own: their WAL files have the same names.
func (r *renderer) plugins(previous *ClusterSpec, liveMajor, major int) []plugin {
	if !r.archives() {
		return nil
	}
	archiver := cmp.Or(previous.archiver(), &plugin{Name: backupPlugin, IsWALArchiver: true})
	if previous.archiver() == nil || liveMajor != 0 && liveMajor != major {
		archiver.Parameters.ServerName = fmt.Sprintf("%s-%s-%s", r.app.Namespace, Database(r.app).Name, r.in.Now.UTC().Format("20060102t150405"))
		if major != 0 {
			archiver.Parameters.ServerName += "-" + strconv.Itoa(major)
		}
	}
	if r.in.BackupStoreExists {
		archiver.Parameters.Store = r.in.Site.BackupStore
	}
	return []plugin{*archiver}
}

// backup returns the schedule. The database is its second owner, so that a retained one is still backed up.
func (r *renderer) backup() []Child {
	if !r.archives() {
		return nil
	}
	cluster, live := Database(r.app).Ref, r.liveCluster()
	owner := metav1.OwnerReference{APIVersion: Cluster.GroupVersion().String(), Kind: Cluster.Kind, Name: cluster.Name, UID: live.UID}
	schedule := r.custom(Ref{ScheduledBackup, cluster.Name}, metav1.ObjectMeta{Labels: r.labels(), OwnerReferences: []metav1.OwnerReference{owner}}, scheduledBackupSpec{
		Cluster: corev1.LocalObjectReference{Name: cluster.Name}, Method: "plugin", Plugin: corev1.LocalObjectReference{Name: backupPlugin},
		Schedule: cronWithSeconds(r.effective.BackupSchedule), Immediate: true, Suspend: r.app.Spec.Suspended,
	}, cluster)
	if live.Spec.archiver() == nil || !r.app.Spec.Suspended && !meta.IsStatusConditionTrue(live.Status.Conditions, "Ready") {
		schedule.Blocked = status.Waiting("", v1alpha1.ReasonProgressing, "backups wait until %s is ready and has the backup plugin", cluster)
	}
	return []Child{schedule}
}

// untilSunday matches the weekdays 7, 5-7 and 1-7/2.
var untilSunday = regexp.MustCompile(`^(?:([0-6])-)?7(?:/([1-9]))?$`)

// cronWithSeconds returns a schedule in the dialect of CloudNativePG, which begins with the seconds
// and knows Sunday only as 0.
func cronWithSeconds(schedule string) string {
	last := strings.LastIndex(schedule, " ") + 1
	var days []string
	for item := range strings.SplitSeq(schedule[last:], ",") {
		match := untilSunday.FindStringSubmatch(item)
		if match == nil {
			days = append(days, item)
			continue
		}
		first, _ := strconv.Atoi(cmp.Or(match[1], "7"))
		step, _ := strconv.Atoi(cmp.Or(match[2], "1"))
		for day := first; day <= 7; day += step {
			days = append(days, strconv.Itoa(day%7))
		}
	}
	return "0 " + schedule[:last] + strings.Join(days, ",")
}
