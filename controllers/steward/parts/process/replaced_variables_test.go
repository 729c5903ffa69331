package process_test

import (
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestFixedURLWarnings(t *testing.T) {
	const old = "{name: DATABASE_URL, value: 'postgres://shop:hunter2@old.example.com/shop'}"
	const want = "env[DATABASE_URL] contains a fixed address, so the container connects to that address instead " +
		"of the service that spec.database provides. To correct this, "
	withURL := func(value string) string {
		return "{database: {}, workload: {env: [{name: HOST, value: $(PGHOST)}, {name: KEY, value: a}, " +
			"{name: DATABASE_URL, value: '" + value + "'}]}}"
	}
	for _, c := range []struct{ spec, want string }{
		{
			"{database: {}, workload: {env: [" + old + "]}, migration: {}, workers: [{name: mail}]}",
			"spec.workload." + want + "remove the variable, or derive its value from $(DATABASE_URL)",
		},
		{"{database: {}, workload: {}, migration: {env: [" + old + "]}}", "spec.migration." + want},
		{"{database: {}, workload: {}, workers: [{name: mail, env: [" + old + "]}]}", "spec.workers[mail]." + want},
		{"{database: {}, workload: {}, jobs: [{name: tidy, schedule: '@daily', env: [" + old + "]}]}", "spec.jobs[tidy]." + want},
		{
			"{database: {}, workload: {sidecars: [{name: pool, env: [" + old + "]}]}}",
			"spec.workload.sidecars[pool]." + want + "write $(DATABASE_URL)",
		},
		{"{cache: {}, workload: {env: [{name: REDIS_URL, value: 'redis://redis'}]}}", "spec.workload.env[REDIS_URL] contains a fixed"},
		{"{queue: {}, workload: {env: [{name: AMQP_URL, value: 'amqp://rabbit'}]}}", "spec.workload.env[AMQP_URL] contains a fixed"},
		{withURL("postgres://shop:$(KEY)@old.example.com/shop"), "spec.workload." + want},

		{withURL("$(DATABASE_URL)?sslmode=require"), ""},
		{withURL("postgres://$(PGUSER):$(PGPASSWORD)@localhost:6432/app"), ""},
		{withURL("postgres://reader:$(KEY)@$(HOST)/app"), ""},
		{withURL("postgres://reader:$(KEY)@shop-db-ro/app"), ""},
		{"{workload: {env: [" + old + "]}}", ""},
		{"{database: {secretRef: {name: own}}, workload: {env: [" + old + "]}}", ""},
		{"{database: {}, workload: {injectCredentials: false, env: [" + old + "]}}", ""},
		{"{database: {}, workload: {env: [{name: PGHOST, value: pooler}]}}", ""},
	} {
		f := stewardtest.New(t, c.spec)
		var warnings []string
		for _, child := range f.Render() {
			warnings = append(warnings, stewardtest.Texts(child.Warnings)...)
		}
		if c.want == "" {
			f.Expect(warnings).To(BeEmpty(), c.spec)
		} else {
			f.Expect(warnings).To(ConsistOf(And(HavePrefix(c.want), Not(ContainSubstring("hunter2")))), c.spec)
		}
	}
}
