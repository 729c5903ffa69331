package alerts

import (
	"encoding/json"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/promtool"
)

func TestRecoveryAlerts(t *testing.T) {
	app := payments()
	parts := Parts{Database: true, BackupSchedule: "0 3 * * *", FailoverGrace: 70 * time.Minute, FullDisk: `class "local": {{ $app }}`}
	rules, err := json.Marshal(File{Groups: []Group{For(app, app.Status.Effective, parts)}})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	promtool.Test(t, rules, "testdata/recovery.yaml")
}
