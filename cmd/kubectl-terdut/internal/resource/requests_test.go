package resource

import (
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"
)

func TestBackupIsPendingUntilItHasEnded(t *testing.T) {
	for status, want := range map[string]bool{
		"{}": true,
		"{backup: {request: old, startTime: a, completionTime: b}}": true,
		"{backup: {request: new, startTime: a}}":                    true,
		"{backup: {request: new, startTime: a, completionTime: b}}": false,
	} {
		o := Application.Object("prod", "shop")
		o.SetAnnotations(map[string]string{"platform.steward.sh/backup": "new"})
		var content map[string]any
		g := NewWithT(t)
		g.Expect(yaml.Unmarshal([]byte(status), &content)).To(Succeed())
		o.Object["status"] = content
		g.Expect(New(o).Awaits(Backup)).To(Equal(want), status)
	}
}
