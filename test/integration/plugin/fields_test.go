//go:build integration

package plugin_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	jsonpatch "github.com/evanphx/json-patch/v5"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/fields"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

// TestPlanOfEachField changes each field of an Application and of a TerdutServer in turn, and compares the plan with
// the operator's actual writes. Each Application change must also appear in the child object that the fields package
// specifies for it.
func TestPlanOfEachField(t *testing.T) {
	if os.Getenv("EACH_FIELD") == "" {
		t.Skip("make transitions runs it alone: it installs the Gateway API, which other tests need to be missing")
	}
	installPrerequisites(t)
	for name, sequence := range fields.All {
		t.Run(name, func(t *testing.T) {
			x := env.New(t, refserver.Options{})
			x.Create(testenv.NewBackupStore(x.Tenant), secretWith(x.Tenant, "own", "uri", "connection_string"), secretWith(x.Tenant, "other", "uri", "connection_string"))
			o := parse(x, "{apiVersion: platform.steward.sh/v1alpha1, kind: Application, metadata: {namespace: TENANT, name: shop}, spec: {team: a, owner: b, "+sequence.Spec[1:]+"}")
			x.Create(objects.New("v1", "ConfigMap", x.Tenant, fields.ConfigMap), testenv.NewClaim(x.Tenant, fields.Claim))
			x.Create(secretWith(x.Tenant, "restic"), o)
			settle(x, o, "Ready|RouteNotAccepted")
			x.Eventually(func() string { return x.Field(o, `{.status.conditions[?(@.type=="VolumeBackupReady")].status}`) }).
				Should(BeElementOf("", "True"))
			for _, c := range sequence.Changes {
				object := strings.Fields(c.Object)
				shows := func() string {
					return strings.ReplaceAll(x.Field(objects.New(object[0], object[1], x.Tenant, object[2]), c.JSONPath), x.Tenant, "")
				}
				x.Expect(shows()).NotTo(Equal(c.Want), "before the change of "+c.Path)
				patch, err := c.Patch()
				x.Expect(err).NotTo(HaveOccurred())
				// The onFailure policy only takes effect after a failed rollout.
				changesNoChild := c.Path == "rollout.onFailure"
				// A restore or an import has no effect, because the claim or the database already exists.
				changesNoChild = changesNoChild || c.Path == "volume.restore" || c.Path == "database.importFrom"
				// The query is only used by the next drill.
				changesNoChild = changesNoChild || c.Path == "database.backup.drill.query"
				x.Expect(len(planAndApply(t, x, o, patch)) == 0).To(Equal(changesNoChild), c.Path)
				x.Eventually(shows).Should(Equal(c.Want), c.Path)
			}
		})
	}
	t.Run("server", func(t *testing.T) {
		x := env.New(t, refserver.Options{})
		specs, err := os.ReadFile(testenv.Path("test", "integration", "transitions", "testdata", "terdutserver.yaml"))
		x.Expect(err).NotTo(HaveOccurred())
		first, second, _ := strings.Cut(strings.ReplaceAll(string(specs), "$(name)-", ""), "\n---\n")
		o := objects.New("terdut.ryuvia.com/v1alpha1", "TerdutServer", x.Platform, x.Server.Name)
		o.Object["spec"] = parse(x, first).Object
		x.Create(secretWith(x.Platform, "one", "first", "second"), secretWith(x.Platform, "two", "first", "second"), o)
		settle(x, o, "Ready|RouteNotAccepted")
		// Disable OIDC last, because the other oidc fields have no effect afterwards.
		const disable = `{"oidc": {"enabled": false}}`
		for _, patch := range append(slices.DeleteFunc(leafPatches(parse(x, second).Object), func(p string) bool { return p == disable }), disable) {
			planAndApply(t, x, o, []byte(`{"spec":`+patch+`}`))
		}
	})
}

// installPrerequisites installs the APIs and classes that the fields refer to.
func installPrerequisites(t *testing.T) {
	t.Helper()
	g := NewWithT(t)
	g.Expect(env.InstallCRDs("gateway.networking.k8s.io_httproutes.yaml")).To(Succeed())
	for _, name := range []string{"high", "oncall", "other"} {
		g.Expect(env.Admin.Create(t.Context(), objects.New("scheduling.k8s.io/v1", "PriorityClass", "", name))).To(Succeed())
	}
	g.Expect(env.Admin.Create(t.Context(), &storagev1.StorageClass{
		ObjectMeta:  metav1.ObjectMeta{Name: "growing", Annotations: map[string]string{"storageclass.kubernetes.io/is-default-class": "true"}},
		Provisioner: "example.com/disks", AllowVolumeExpansion: new(true),
	})).To(Succeed())
}

func secretWith(namespace, name string, keys ...string) *corev1.Secret {
	secret := testenv.NewSecret(namespace, name, "password", "opens nothing")
	for _, key := range keys {
		secret.Data[key] = []byte("service://" + name + "/" + key)
	}
	return secret
}

// leafPatches returns one merge patch for each leaf field of an object. A list counts as a single leaf.
func leafPatches(value any) (patches []string) {
	inner, isObject := value.(map[string]any)
	if !isObject {
		raw, _ := json.Marshal(value) // cannot fail for a value that was parsed from YAML
		return []string{string(raw)}
	}
	for _, name := range slices.Sorted(maps.Keys(inner)) {
		for _, patch := range leafPatches(inner[name]) {
			patches = append(patches, fmt.Sprintf("{%q: %s}", name, patch))
		}
	}
	return patches
}

// planAndApply plans a patch, applies it, and waits until exactly the predicted writes have happened. It returns the
// predicted writes.
func planAndApply(t *testing.T, x *testenv.Install, o *unstructured.Unstructured, patch []byte) (predicted []string) {
	t.Helper()
	current, err := o.MarshalJSON()
	x.Expect(err).NotTo(HaveOccurred())
	changed, err := jsonpatch.MergePatch(current, patch)
	x.Expect(err).NotTo(HaveOccurred())
	var plans []prediction
	terdut(t, &plans, 0, "plan -f %s", write(t, string(changed)))
	for _, p := range plans {
		predicted = append(predicted, p.actions()...)
	}
	before := snapshot(t, x)
	x.Expect(env.Admin.Patch(t.Context(), o, client.RawPatch(types.MergePatchType, patch))).To(Succeed())
	settle(x, o, ".+")
	x.Eventually(func() string { return x.Field(o, `{.status.conditions[?(@.type=="MigrationReady")].status}`) }).
		Should(BeElementOf("", "True"), "%s", patch)
	x.Eventually(func() []string { return happened(before, snapshot(t, x)) }).WithPolling(time.Second).Should(ConsistOf(predicted), "%s: %v", patch, plans)
	return predicted
}
