//go:build integration

package plugin_test

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

func TestPlanFailsOnlyForNewMistakesInTheManifest(t *testing.T) {
	x := env.New(t, refserver.Options{})
	manifest := func(name, image, zone string) string {
		const spec = "workload: {image: %s}, jobs: [{name: tidy, schedule: '0 3 * * *', timeZone: %s, args: [tidy]}]"
		return application(x.Tenant, name, fmt.Sprintf(spec, image, zone))
	}
	x.Create(parse(x, manifest("shop", "a", "CEST")))

	for _, c := range []struct {
		command, name, zone string
		code                int
	}{
		{"plan", "shop", "CEST", 0},
		{"plan", "shop", "Stockholm", 1},
		{"plan", "new", "CEST", 1},
		{"render", "shop", "CEST", 1},
	} {
		file := write(t, manifest(c.name, "b", c.zone))
		output := terdut(t, nil, c.code, "%s --strict=all -f %s", c.command, file)
		x.Expect(output).To(MatchRegexp(`note: .*timeZone "%s" is not a known time zone`, c.zone), "%+v", c)
	}
}
