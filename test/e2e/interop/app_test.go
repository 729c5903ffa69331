//go:build e2e

package interop

import (
	"context"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	tend "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
)

// tendApp names an App of alice, and its AppClass.
type tendApp string

// applyClass applies the AppClass, and deletes the App of an earlier run. Each block is a further line of the spec.
func (a tendApp) applyClass(ctx context.Context, blocks ...string) {
	GinkgoHelper()
	cluster.Kubectl(ctx, "delete tapp --ignore-not-found --timeout=6m", string(a))
	cluster.Apply(ctx, "", cluster.Read(testdata+"class.yaml", "NAME", string(a))+"  "+strings.Join(blocks, "\n  "))
}

func (a tendApp) manifest() string { return cluster.Read(testdata+"app.yaml", "NAME", string(a)) }

func (a tendApp) status(ctx context.Context) (tend.AppStatus, error) {
	app := &tend.App{}
	err := cluster.Client.Get(ctx, client.ObjectKey{Name: string(a)}, app)
	return app.Status, err
}

// patch merges JSON without spaces into the spec, as the owner.
func (a tendApp) patch(ctx context.Context, spec string) {
	GinkgoHelper()
	cluster.Kubectl(ctx, "patch tapp --as=alice --type=merge", string(a), `-p {"spec":`+spec+"}")
}

// await waits until the status matches, and returns it.
func (a tendApp) await(ctx context.Context, matchers ...OmegaMatcher) (status tend.AppStatus) {
	GinkgoHelper()
	Eventually(ctx, func() (_ tend.AppStatus, err error) {
		status, err = a.status(ctx)
		return status, err
	}).Should(And(matchers...))
	return status
}

// haveCondition matches a status with a condition whose message contains a text.
func haveCondition(conditionType, reason, text string) OmegaMatcher {
	return HaveField("Conditions", ContainElement(And(
		HaveField("Type", conditionType), HaveField("Reason", reason), HaveField("Message", ContainSubstring(text)))))
}
