package database

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
)

func TestSlotsOfAFullDisk(t *testing.T) {
	cluster := &cnpg.Cluster{}
	cluster.Spec.Storage.Size = "64Mi"
	segments := []string{"000000010000000000000001", "000000010000000000000002", "00000001000000000000000A"}
	for name, c := range map[string]struct {
		wal, slots []string
		want       string
	}{
		"a consumer's slot": {segments, []string{"_cnpg_shop_db_2", "debezium"}, "48 MB of WAL, .* slot debezium\\."},
		"two slots":         {segments, []string{"a", "b", "c.tmp"}, "slot a or b\\."},
		"a standby's slot":  {segments, []string{"_cnpg_shop_db_2"}, "^$"},
		"no slot":           {segments, nil, "^$"},
		"little WAL":        {segments[:2], []string{"debezium"}, "^$"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			data := t.TempDir()
			g.Expect(os.MkdirAll(filepath.Join(data, "pg_wal", "archive_status"), 0o700)).To(Succeed())
			for _, segment := range c.wal {
				g.Expect(os.WriteFile(filepath.Join(data, "pg_wal", segment), nil, 0o600)).To(Succeed())
			}
			for _, slot := range c.slots {
				g.Expect(os.MkdirAll(filepath.Join(data, "pg_replslot", slot), 0o700)).To(Succeed())
			}
			script := exec.CommandContext(t.Context(), "sh", "-c", slotScript, "sh", data)
			script.Env = []string{"RESULT=/dev/stdout"}
			result, err := script.Output()
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(describeSlots(cluster, string(result))).To(MatchRegexp(c.want))
		})
	}
}
