//go:build integration

package releases_test

import (
	"slices"
	"strings"

	. "github.com/onsi/gomega"
	eventsv1 "k8s.io/api/events/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// newHint begins a hint that no fixture has stored, and that the upgrade therefore reports once.
const newHint = "the cache evicts any key when it is full"

// removePhases removes status.phase from each Application that has warnings, before the operator starts. This forces
// the operator to update those statuses, even if the wording of the warnings has not changed.
func (u upgrade) removePhases() {
	withoutPhase := client.RawPatch(types.MergePatchType, []byte(`{"status": {"phase": null}}`))
	for _, stored := range u.stored.Cluster.ofKind("Application") {
		if len(u.warnings(stored)) > 0 {
			u.Expect(u.Admin.Status().Patch(u.t.Context(), stored.DeepCopy(), withoutPhase)).To(Succeed())
		}
	}
}

// storedWarningsAreRewritten waits until the operator has saved a new status for each Application with warnings. Later
// steps annotate the Applications. A concurrent annotation would make the first status update conflict, and the operator
// would report the warnings again when it retries.
func (u upgrade) storedWarningsAreRewritten() {
	u.eventually(func(now *fixture, problem report) {
		for key, stored := range u.stored.Cluster.ofKind("Application") {
			if len(u.warnings(stored)) > 0 && field(now.Cluster[key], "status", "phase") == nil {
				problem("%s still has its stored status", key)
			}
		}
	})
}

// rewordedHintsAreReportedOnce counts the warning Events of each Application after several reconciles. The operator
// cannot recognize a stored hint whose wording has changed, so it may report that hint again, but only once.
func (u upgrade) rewordedHintsAreReportedOnce() {
	events := &eventsv1.EventList{}
	u.Expect(u.Admin.List(u.t.Context(), events)).To(Succeed())
	now := u.current()

	totalReworded, totalEvents := 0, 0
	for key, stored := range u.stored.Cluster.ofKind("Application") {
		if now.Cluster[key] == nil {
			continue
		}
		current := u.warnings(now.Cluster[key])
		if len(current) > 0 {
			u.Expect(field(now.Cluster[key], "status", "warnings")).NotTo(BeEmpty(), "%s is not converted", key)
		}
		reworded := slices.DeleteFunc(u.warnings(stored), func(text string) bool { return slices.Contains(current, text) })

		var reported []string
		for _, event := range events.Items {
			if event.Reason != steward.EventSpecWarning || event.Regarding.UID != stored.GetUID() {
				continue
			}
			u.Expect(reported).NotTo(ContainElement(event.Note), "%s repeats an Event", key)
			reported = append(reported, event.Note)
		}
		reported = slices.DeleteFunc(reported, func(note string) bool { return strings.HasPrefix(note, newHint) })
		u.Expect(len(reported)).To(BeNumerically("<=", len(reworded)),
			"%s reported %q, but only these hints were reworded: %q", key, reported, reworded)
		totalReworded += len(reworded)
		totalEvents += len(reported)
	}
	u.t.Logf("%d reworded hints caused %d Events", totalReworded, totalEvents)
}

// warnings returns the warnings in all conditions of an Application.
func (u upgrade) warnings(app *unstructured.Unstructured) []string {
	return warning.Of(u.application(app)).Texts()
}
