package live_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

func TestNextRun(t *testing.T) {
	g := NewWithT(t)
	c := &batchv1.CronJob{Spec: batchv1.CronJobSpec{Schedule: "0 3 * * *", TimeZone: ptr.To("Europe/Stockholm")}}
	c.CreationTimestamp = metav1.Date(2026, 7, 1, 12, 0, 0, 0, time.UTC)
	g.Expect(live.NextRun(c)).To(BeTemporally("==", time.Date(2026, 7, 2, 1, 0, 0, 0, time.UTC)))
	c.Status.LastScheduleTime = ptr.To(metav1.Date(2026, 12, 1, 2, 0, 0, 0, time.UTC))
	g.Expect(live.NextRun(c)).To(BeTemporally("==", time.Date(2026, 12, 2, 2, 0, 0, 0, time.UTC)))
	c.Spec.Schedule = "0 0 30 2 *"
	g.Expect(live.NextRun(c).IsZero()).To(BeTrue())
}
