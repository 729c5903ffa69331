//go:build integration

package cel_test

import (
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

// rule is an entry in testdata/rules.yaml. That file documents the fields.
type rule struct {
	Base      string
	Says      string
	Immutable bool
	// Stored is a patch for the object that an update starts from.
	Stored     object
	Status     object
	Pass, Fail []object
}

// TestCEL checks that every CEL rule accepts valid values and rejects invalid ones.
func TestCEL(t *testing.T) {
	g := NewWithT(t)
	content, err := os.ReadFile(filepath.Join("testdata", "rules.yaml"))
	g.Expect(err).NotTo(HaveOccurred())
	var rules []rule
	g.Expect(yaml.UnmarshalStrict(content, &rules)).To(Succeed())

	untested := map[string]bool{}
	for _, n := range nodes(t) {
		for _, validation := range n.schema.XValidations {
			untested[validation.Message] = true
		}
	}
	for _, r := range rules {
		message := ""
		for candidate := range untested {
			if strings.HasPrefix(candidate, r.Says) {
				message = candidate
			}
		}
		g.Expect(message).NotTo(BeEmpty(), "no rule says %q, or another entry tests it", r.Says)
		g.Expect(r.Pass).NotTo(BeEmpty(), message)
		g.Expect(r.Fail).NotTo(BeEmpty(), message)
		delete(untested, message)
		t.Run(r.Says, func(t *testing.T) { r.test(t, message) })
	}
	g.Expect(untested).To(BeEmpty(), "rules without an entry in testdata/rules.yaml")
}

func (r rule) test(t *testing.T, message string) {
	try := func(patch object) error { return dryRun(t, read(t, r.Base, patch)) }
	if r.Immutable {
		patch := object{"metadata": object{"name": nil, "generateName": "stored-"}}
		maps.Copy(patch, r.Stored)
		stored := read(t, r.Base, patch)
		NewWithT(t).Expect(cluster.Create(t.Context(), stored)).To(Succeed())
		if r.Status != nil {
			stored.Object["status"] = map[string]any(r.Status)
			NewWithT(t).Expect(cluster.Status().Update(t.Context(), stored)).To(Succeed())
		}
		try = func(patch object) error {
			content, err := json.Marshal(patch)
			if err != nil {
				return err
			}
			return cluster.Patch(t.Context(), stored.DeepCopy(), client.RawPatch(types.MergePatchType, content), client.DryRunAll)
		}
	}
	for _, patch := range r.Pass {
		t.Run("accepts "+text(patch), func(t *testing.T) {
			NewWithT(t).Expect(try(patch)).To(Succeed())
		})
	}
	for _, patch := range r.Fail {
		t.Run("refuses "+text(patch), func(t *testing.T) {
			g := NewWithT(t)
			err := try(patch)
			g.Expect(apierrors.IsInvalid(err)).To(BeTrue(), "%v", err)
			g.Expect(err).To(MatchError(ContainSubstring(message)))
			g.Expect(err).NotTo(MatchError(ContainSubstring("s3cret")))
			g.Expect(err).NotTo(MatchError(ContainSubstring("evaluation error")), "a rule must refuse, not break")
		})
	}
}

func TestServerRefCanBeCorrectedUntilTheTeamIsOnAServer(t *testing.T) {
	g := NewWithT(t)
	team := read(t, "terdutteam", object{"metadata": object{"name": nil, "generateName": "misplaced-"}})
	g.Expect(cluster.Create(t.Context(), team)).To(Succeed())
	for _, ref := range []string{`{"name": "other"}`, `{"namespace": "other"}`, `{"namespace": null}`} {
		patch := client.RawPatch(types.MergePatchType, []byte(`{"spec": {"serverRef": `+ref+`}}`))
		g.Expect(cluster.Patch(t.Context(), team, patch)).To(Succeed(), ref)
	}

	team.Object["status"] = object{"remote": object{"server": team.GetNamespace() + "/other", "teamID": 1, "id": 1, "ownerUID": "uid"}}
	g.Expect(cluster.Status().Update(t.Context(), team)).To(Succeed())
	ownNamespace := client.RawPatch(types.MergePatchType, []byte(`{"spec": {"serverRef": {"namespace": "`+team.GetNamespace()+`"}}}`))
	g.Expect(cluster.Patch(t.Context(), team, ownNamespace)).To(Succeed(), "the default, written out")
}
