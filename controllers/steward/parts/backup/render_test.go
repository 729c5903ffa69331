package backup_test

import (
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestFields(t *testing.T) {
	for name, c := range map[string]struct{ schedule, want string }{
		"Sunday":       {"7 3 * * 7", "0 7 3 * * 0"},
		"until Sunday": {"0 3 * * MON,6-7,3-7/2", "0 0 3 * * MON,6,0,3,5,0"},
	} {
		t.Run(name, func(t *testing.T) {
			f := stewardtest.New(t, "database: {backup: {schedule: '"+c.schedule+"'}}")
			f.Expect(f.Child("ScheduledBackup shop-db").Object).NotTo(BeNil())
			f.Expect(f.Field("ScheduledBackup shop-db", "{.spec.schedule}")).To(Equal(c.want))
		})
	}
}
