package database

import (
	"cmp"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
)

const noBackups = "the database has no backups"

// Conditions returns the DatabaseReady and BackupReady conditions of the database that an Application uses through a
// secretRef. They are copied from the Application that manages the database, or derived from the CloudNativePG Cluster
// if no Application manages it any more. A condition that cannot be determined is omitted.
func (u Usage) Conditions() (all []metav1.Condition) {
	if u.Retained != nil {
		return []metav1.Condition{retainedDatabase(u.Retained), retainedBackups(u.Retained)}
	}
	if u.Owner == nil {
		return nil
	}
	if ready := meta.FindStatusCondition(u.Owner.Status.Conditions, steward.ConditionDatabaseReady); ready != nil {
		all = append(all, *ready)
	}
	if backup := meta.FindStatusCondition(u.Owner.Status.Conditions, steward.ConditionBackupReady); backup != nil {
		all = append(all, *backup)
	} else if effective := u.Owner.Status.Effective; effective != nil && effective.BackupSchedule == "" {
		all = append(all, condition(steward.ConditionBackupReady, metav1.ConditionFalse, noBackups))
	}
	return all
}

func retainedDatabase(cluster *cnpg.Cluster) metav1.Condition {
	name := "Cluster " + cluster.Name
	switch {
	case cnpg.Hibernates(cluster):
		return condition(steward.ConditionDatabaseReady, metav1.ConditionFalse, name+" is hibernated")
	case cnpg.AcceptsWrites(cluster):
		return condition(steward.ConditionDatabaseReady, metav1.ConditionTrue, name+" accepts writes")
	}
	return condition(steward.ConditionDatabaseReady, metav1.ConditionFalse, name+" does not accept writes")
}

func retainedBackups(cluster *cnpg.Cluster) metav1.Condition {
	last := cmp.Or(meta.FindStatusCondition(cluster.Status.Conditions, "LastBackupSucceeded"), &metav1.Condition{})
	switch failure := cnpg.ArchivingError(cluster); {
	case cluster.Spec.Archiver() == nil:
		return condition(steward.ConditionBackupReady, metav1.ConditionFalse, noBackups)
	case failure != "":
		return condition(steward.ConditionBackupReady, metav1.ConditionFalse, "WAL archiving is failing: "+failure)
	case last.Status == metav1.ConditionTrue:
		return condition(steward.ConditionBackupReady, metav1.ConditionTrue, "the last backup has succeeded")
	case last.Status == metav1.ConditionFalse && last.Reason != "BackupStarted":
		return condition(steward.ConditionBackupReady, metav1.ConditionFalse, "the last backup has failed: "+last.Message)
	}
	return condition(steward.ConditionBackupReady, metav1.ConditionUnknown,
		"the Cluster has not reported the result of a backup")
}

func condition(name string, status metav1.ConditionStatus, message string) metav1.Condition {
	return metav1.Condition{Type: name, Status: status, Message: message}
}
