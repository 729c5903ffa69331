package process_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

// TestTraps checks that each spec produces exactly one warning that begins with want, or no warning if want is empty.
func TestTraps(t *testing.T) {
	const volume = "\nvolume: {storage: 1Gi, paths: {a: /a}}"
	const shared = "\nvolume: {storage: 1Gi, paths: {a: /a}, shared: true}"
	withValue := func(value string) string {
		return "database: {secretRef: {name: own}}\nworkers: [{name: mail}]\nworkload: {generate: [{name: KEY}], " +
			"env: [{name: FIRST, value: a}, {name: A, value: '" + value + "'}, {name: last, value: b}]}"
	}
	for _, c := range []struct{ spec, want string }{
		{withValue("$(PGPASSWORD) $(FIRST) $(KEY) $(APP_NAME) $(OWN) $(KUBERNETES_SERVICE_HOST)"), ""},
		{withValue("$$(ESCAPED) $$FIRST $(date) ${OF_THE_PROGRAM} pa$word"), ""},
		{
			withValue("$(PGPASWORD)"),
			"spec.workload.env[A] refers to $(PGPASWORD), which is not expanded unless Secret shop contains that key",
		},
		{withValue("$(A):/bin"), "spec.workload.env[A] refers to $(A), which is not expanded unless"},
		{
			withValue("$(REDIS_URL)"),
			"spec.workload.env[A] refers to $(REDIS_URL), which is not expanded, because there is no spec.cache",
		},
		{withValue("$(last)"), "spec.workload.env[A] refers to $(last), which is not expanded, because the variable is defined later"},
		{withValue("${PGPASSWORD}"), "spec.workload.env[A] refers to PGPASSWORD in shell syntax"},
		{withValue("$FIRST/b"), "spec.workload.env[A] refers to FIRST in shell syntax"},

		{"{cache: {}, workload: {env: [{name: REDIS_URL, value: $(REDIS_URL)/1}]}}", ""},
		{
			"{cache: {}, workload: {env: [{name: A, value: $(REDIS_URL)}, {name: REDIS_URL}]}}",
			"spec.workload.env[A] refers to $(REDIS_URL), which is not expanded, because the variable is defined later",
		},
		{
			"{cache: {}, workload: {injectCredentials: false, args: [$(REDIS_URL)]}}",
			"spec.workload.args refers to $(REDIS_URL), which is not expanded, because injectCredentials",
		},
		{
			"workload: {args: [$(A_uri), $(A_OTHER)], envFrom: [{prefix: A_, secretRef: {name: a}}]}",
			"spec.workload.args refers to $(A_OTHER)",
		},
		{
			"{workload: {}, jobs: [{name: a, schedule: '@daily', command: [$(PGHOST)]}]}",
			"spec.jobs[a].command refers to $(PGHOST)",
		},
		{
			"workload: {env: [{name: A}], sidecars: [{name: a, args: [$(A)]}]}",
			"spec.workload.sidecars[a].args refers to $(A)",
		},
		{"workload: {sidecars: [{name: a, args: [$(A_uri)], envFrom: [{prefix: A_, secretRef: {name: a}}]}]}", ""},
		{
			"workload: {sidecars: [{name: a, args: [$(OTHER)], envFrom: [{secretRef: {name: a}}]}]}",
			"spec.workload.sidecars[a].args refers to $(OTHER)",
		},
		{"workload: {sidecars: [{name: a, envFrom: [{configMapRef: {name: shop}}]}]}",
			"spec.workload.sidecars[a].envFrom refers to ConfigMap shop, but the operator needs that name"},
		{"workload: {preStop: [sh, -c, 'kill $(cat /run/pid)']}", ""},
		{
			"{workload: {env: [{name: A, value: b}], preStop: [quit, $(A)]}, workers: [{name: mail}]}",
			"spec.workload.preStop refers to $(A), which Kubernetes does not expand in a hook",
		},
		{"workload: {env: [{name: A, value: b}], healthCheck: {command: [ping, $(A)]}}", ""},
		{
			"{cache: {}, workload: {healthCheck: {command: [ping, $(REDIS_HOST)]}}}",
			"spec.workload.healthCheck.command refers to $(REDIS_HOST)",
		},

		{"tier: critical\nworkload: {}" + volume, "because of spec.volume, the workload runs only one pod"},
		{"tier: critical\nworkload: {}\nworkers: [{name: a, replicas: 20}]" + shared, ""},
		{"tier: critical\nworkload: {replicas: 1}" + volume, ""},
		{
			"workload: {}\nworkers: [{name: a, replicas: 20}]" + volume,
			"up to 20 pods of spec.workers[a] must fit",
		},
		{
			"workload: {}\nworkers: [{name: a, scaling: {maxReplicas: 8}}]" + volume,
			"up to 8 pods of spec.workers[a] must fit",
		},
		{
			"workload: {}\nworkers: [{name: a, nodeSelector: {gpu: a}}]" + volume,
			"spec.workers[a].nodeSelector differs from the workload's",
		},

		{
			"workload: {scratch: [{name: a, memory: true, size: 1Gi}], resources: {limits: {memory: 1Gi}}}",
			"spec.workload.scratch[a] can use 1Gi of memory",
		},
		{"workload: {scratch: [{name: a, memory: true}], resources: {limits: {memory: 1Gi}}}", ""},
		{
			"workload: {sidecars: [{name: a, resources: {limits: {memory: 64m}}}]}",
			"spec.workload.sidecars[a].resources.limits.memory is 64m",
		},
		{
			"workload: {sidecars: [{name: a, healthCheck: {path: /}}]}",
			"spec.workload.sidecars[a].healthCheck has no effect",
		},
		{"workload: {healthCheck: {command: [a], port: 80}}", "spec.workload.healthCheck.port has no effect"},
		{"workload: {healthCheck: {grpc: true, port: 80, host: a}}", "spec.workload.healthCheck.host has no effect"},
		{
			"workload: {" + stewardtest.TwoPorts + ", sidecars: [{name: a, healthCheck: {path: /, port: 80}}]}",
			"spec.workload.sidecars[a].healthCheck uses a port of the main container",
		},
	} {
		f := stewardtest.New(t, c.spec)
		f.Snap.Keys[kinds.Secret.Named("shop")] = sets.New("OWN")
		var warnings []string
		for _, rendered := range f.Render() {
			if rendered.Kind == kinds.Deployment || rendered.Kind == kinds.CronJob {
				warnings = append(warnings, stewardtest.Texts(rendered.Warnings)...)
			}
		}
		if c.want == "" {
			f.Expect(warnings).To(BeEmpty(), c.spec)
		} else {
			f.Expect(warnings).To(ConsistOf(HavePrefix(c.want)), c.spec)
		}
	}
}

// TestWarnings checks the warnings that result from adding a workload to an empty spec.
func TestWarnings(t *testing.T) {
	for _, c := range []struct{ spec, want string }{
		{"workload: {healthCheck: {path: /}}", "no effect without a port"},
		{
			"{workload: {env: [{name: A, value: $(PGHOST)}]}, database: {secretRef: {name: own}}}",
			`Secret "own" has no key "host"`,
		},
		{"workload: {resources: {requests: {memory: 512m}}}", "requests.memory is 512m, which is less than a megabyte"},
		{"workload: {resources: {requests: {cpu: 500}}}", "requests.cpu is 500 whole cores. If you meant millicores, write 500m"},
		{"workload: {resources: {requests: {cpu: 2}, limits: {cpu: 1}}}", "cpu is above its limit, so the operator lowers it to 1"},
		{"workload: {files: {/a: " + strings.Repeat("a", 300<<10) + "}}", "files contains 300 KiB, which exceeds the limit of 256"},
		{"{workload: {image: 'shop:latest'}, migration: {}}", "spec.workload.image has the tag latest or no tag"},
	} {
		f := stewardtest.New(t, "")
		f.Secret("own", "uri")
		f.Applied()
		f.Expect(f.Child(stewardtest.Workload).Warnings).To(BeEmpty())
		f.Edit(c.spec)
		f.Expect(f.Child(stewardtest.Workload).Warnings).To(ContainElement(ContainSubstring(c.want)))
	}
}

func TestWarningsOfAnEdit(t *testing.T) {
	const variable = "workload: {env: [{name: A, valueFrom: {configMapKeyRef: {name: shop, key: "
	for edit, want := range map[string]string{
		"{workload: {replicas: 0}, scaling: {maxReplicas: 3}}": "spec.workload.replicas: 0 has no effect while spec.scaling is set",
		"workload: {envFrom: [{configMapRef: {name: shop}}]}":  "spec.workload.envFrom refers to ConfigMap shop",
		variable + "MODE}}}]}":                                 "spec.workload.env refers to ConfigMap shop",
		variable + "APP_TEAM}}}]}":                             "",
	} {
		f := stewardtest.New(t, "{workload: {image: 'shop:1'}, volume: {storage: 1Gi, shared: true, paths: {uploads: /srv}}}")
		f.Applied()
		f.App.Spec.Volume.Paths = nil
		f.Edit(edit)
		matcher := ConsistOf(HavePrefix(want))
		if want == "" {
			matcher = BeEmpty()
		}
		f.Expect(f.Child(stewardtest.Workload).Warnings).To(matcher, edit)
	}
}
