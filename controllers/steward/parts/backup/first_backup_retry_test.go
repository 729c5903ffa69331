package backup_test

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestFailedFirstBackupIsRepeatedOnce(t *testing.T) {
	f := stewardtest.WithBackupRequest(t)
	fail := func() {
		f.Facts.Backup.FirstBackup = apply.As[cnpg.Backup](f.Child("Backup shop-db-first").Object)
		f.Facts.Backup.FirstBackup.CreationTimestamp = metav1.NewTime(f.Snap.Now)
		f.Facts.Backup.FirstBackup.Status.Phase = "failed"
	}
	fail()
	f.Expect(f.Child("Backup shop-db-first").Obsolete).To(BeFalse())
	f.RequestRetry()
	f.Expect(f.Child("Backup shop-db-first").Obsolete).To(BeTrue())
	fail()
	f.Expect(f.Child("Backup shop-db-first").Obsolete).To(BeFalse())
}
