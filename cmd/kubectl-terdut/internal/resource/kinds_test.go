package resource

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestSpellingsOfKinds(t *testing.T) {
	g := NewWithT(t)
	for args, want := range map[string]string{
		"sapp web": "Application", "Application.platform.steward.sh/web": "Application", "applications.v1alpha1.platform.steward.sh/web": "Application",
		"terdutdeadmanswitches/web": "TerdutDeadmanSwitch", "apps.tendtech web": "App",
	} {
		k, name, err := Find(strings.Fields(args))
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(k.Kind + " " + name).To(Equal(want + " web"))
	}
	g.Expect(Find([]string{"applications.argoproj.io/web"})).Error().To(HaveOccurred())
}
