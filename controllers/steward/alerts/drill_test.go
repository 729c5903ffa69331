package alerts

import (
	"encoding/json"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/promtool"
)

// The clock of promtool begins in 1970.
func TestDrillAlerts(t *testing.T) {
	late := For(payments(), nil, Parts{Drill: &Drill{Deadline: time.Unix(600, 0)}})
	failed := For(payments(), nil, Parts{Drill: &Drill{Failed: true}})
	failed.Name = "failed"
	rules, err := json.Marshal(File{Groups: []Group{late, failed}})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	promtool.Test(t, rules, "testdata/drills.yaml")
}
