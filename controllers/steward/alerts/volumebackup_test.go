package alerts

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/promtool"
)

// TestVolumeBackupTooOld starts 25 hours after a daily backup. That is overdue an hour later, and the alert waits for one more.
func TestVolumeBackupTooOld(t *testing.T) {
	g, file := NewWithT(t), filepath.Join(t.TempDir(), "test.yaml")
	g.Expect(os.WriteFile(file, []byte(`{rule_files: [rules.yaml], tests: [{interval: 1m, input_series: [], promql_expr_test: [
  {expr: &firing 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 115m, exp_samples: []},
  {expr: *firing, eval_time: 125m, exp_samples: [{labels: '{alertname="VolumeBackupTooOld"}', value: 1}]}]}]}`), 0o600)).To(Succeed())
	backups := &VolumeBackups{Schedule: "0 2 * * *", Since: time.Unix(-25*3600, 0)}
	content, err := json.Marshal(File{Groups: []Group{For(payments(), nil, Parts{VolumeBackups: backups})}})
	g.Expect(err).NotTo(HaveOccurred())
	promtool.Test(t, content, file)
}
