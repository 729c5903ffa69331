package process_test

import (
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestProbeTiming(t *testing.T) {
	const timing = "{..readinessProbe.periodSeconds}x{..readinessProbe.failureThreshold} " +
		"{..livenessProbe.periodSeconds}x{..livenessProbe.failureThreshold} " +
		"{..startupProbe.periodSeconds}x{..startupProbe.failureThreshold}"
	for check, want := range map[string]string{
		"path: /, port: 80, failureThreshold: 2, livenessSeconds: 360": "5x2 5x72 5x120",
		"grpc: true, port: 80, livenessSeconds: 61":                    "5x 5x13 5x120",
		"command: [ping], livenessSeconds: 60, startupSeconds: 1320":   "15x 15x4 5x264",
		"path: /, port: 80, periodSeconds: 300, livenessSeconds: 15":   "300x 5x3 5x120",
		"path: /, port: 80, livenessSeconds: 1":                        "5x 1x1 5x120",
		"path: /, port: 80, startupSeconds: 21":                        "5x x 5x5",
	} {
		for _, fields := range []string{"healthCheck: {" + check + "}", "sidecars: [{name: a, healthCheck: {" + check + "}}]"} {
			f := stewardtest.New(t, "workload: {"+fields+"}")
			f.Expect(f.Field(stewardtest.Workload, timing)).To(Equal(want), fields)
		}
	}
}

func TestRolloutOutlastsTheStartup(t *testing.T) {
	check := func(fields string) string { return "healthCheck: {command: [ping], " + fields + "}" }
	for manifest, want := range map[string]string{
		"workload: {" + check("startupSeconds: 60") + "}":                                                               "",
		"workload: {" + check("startupSeconds: 1320, initialDelaySeconds: 60") + "}":                                    "1500",
		"{rollout: {timeout: 2m}, workload: {" + check("liveness: true") + "}}":                                         "120",
		"{rollout: {timeout: 2m}, workload: {" + check("startupSeconds: 300") + "}}":                                    "420",
		"{rollout: {timeout: 1h}, workload: {" + check("startupSeconds: 1320") + "}}":                                   "3600",
		"{workload: {}, workers: [{name: mail, " + check("startupSeconds: 1320") + "}]}":                                "",
		"workload: {" + check("startupSeconds: 400") + ", sidecars: [{name: a, " + check("startupSeconds: 400") + "}]}": "920",
	} {
		f := stewardtest.New(t, manifest)
		f.Expect(f.Field(stewardtest.Workload, "{.spec.progressDeadlineSeconds}")).To(Equal(want), manifest)
	}
}
