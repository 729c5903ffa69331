package e2e

import (
	"context"

	. "github.com/onsi/gomega"
)

// sandbox plays the life of an App, as its owner, with a real pod.
func sandbox(ctx context.Context) {
	const app, namespace = "apps.tendtech.io idea", "tend-app-idea"
	phases := func() string { return kubectl(ctx, "get pods -o jsonpath={.items[*].status.phase} -n", namespace) }

	upgrade(ctx, "--reuse-values", "--set", "modules.tend.enabled=true,modules.tend.users=system:authenticated")
	kubectl(ctx, "apply --server-side -f config/samples/app/appclass.yaml")
	kubectl(ctx, "create --as=bob -f test/e2e/testdata/app.yaml")
	kubectl(ctx, "wait", app, "--for=condition=Ready --timeout=3m")
	kubectl(ctx, "create --as=bob -f test/e2e/testdata/sandbox.yaml -n", namespace)
	Eventually(ctx, phases).Should(Equal("Running"))

	kubectl(ctx, "patch --as=bob", app, `--type=merge -p {"spec":{"suspended":true}}`)
	Eventually(ctx, phases).Should(BeEmpty())
	kubectl(ctx, "patch --as=bob", app, `--type=merge -p {"spec":{"suspended":false}}`)
	Eventually(ctx, phases).Should(Equal("Running"))

	kubectl(ctx, "delete --as=bob --timeout=3m", app)
	Expect(kubectl(ctx, "get namespace --ignore-not-found", namespace)).To(BeEmpty())
}
