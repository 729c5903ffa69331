package status

import (
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/clustertest"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

func TestWaitCoversTheRestartForAConfigMap(t *testing.T) {
	const (
		application = "{kind: Application, metadata: {namespace: payments, name: shop}, " +
			"spec: {workload: {image: shop, envFrom: [{%s: {name: settings}}]}}, status: {conditions: [%s]}}"
		ready  = "{type: Ready, status: 'True'}"
		failed = "{type: Ready, status: 'False'}, {type: Stalled, status: 'True', reason: RolloutFailed}"
	)
	for name, c := range map[string]struct {
		source  string
		timeout time.Duration
		// updates is the number of writes to the ConfigMap after its creation. A negative number leaves it out.
		updates   int
		forbidden []string
		fails     bool
	}{
		"a changed ConfigMap":     {"configMapRef", time.Minute, 1, nil, true},
		"an unreadable ConfigMap": {"configMapRef", time.Minute, 0, []string{"ConfigMap"}, true},
		"an unchanged ConfigMap":  {"configMapRef", time.Minute, 0, nil, false},
		"a missing ConfigMap":     {"configMapRef", time.Minute, -1, nil, false},
		"a Secret":                {"secretRef", time.Minute, 1, nil, false},
		"a single glance":         {"configMapRef", 0, 1, nil, false},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				g := NewWithT(t)
				cluster := clustertest.New(t)
				// The fake cluster counts resource versions for each object, and the Application's is always 1.
				settings := clustertest.Parse(t, "{apiVersion: v1, kind: ConfigMap, metadata: {namespace: payments, name: settings}}")
				if c.updates >= 0 {
					g.Expect(cluster.Create(t.Context(), settings)).To(Succeed())
				}
				for range c.updates {
					g.Expect(cluster.Update(t.Context(), settings)).To(Succeed())
				}
				cluster.Forbidden = c.forbidden

				// The operator restarts the pods after five seconds, which is after the sixth read.
				states := slices.Repeat([]string{fmt.Sprintf(application, c.source, ready)}, 6)
				states = append(states, fmt.Sprintf(application, c.source, failed))
				w := Waiter{Interval: Interval, Timeout: c.timeout, Progress: func(string) {}}
				w.Client = &history{cluster, states}
				var shop Selection
				shop.Objects = append(shop.Objects, resource.Application.Object("payments", "shop"))
				_, err := w.UntilReady(t.Context(), shop)
				if c.fails {
					g.Expect(err).To(MatchError(ContainSubstring("RolloutFailed")))
				} else {
					g.Expect(err).NotTo(HaveOccurred())
				}

				w.Client = &history{cluster, states[:1]}
				g.Expect(w.UntilReady(t.Context(), shop)).Error().NotTo(HaveOccurred(), "no restart follows")
			})
		})
	}
}

func TestRecentTimestampOfAConfigMapCountsAsAChange(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		app := &steward.Application{ObjectMeta: metav1.ObjectMeta{ResourceVersion: "10"}}
		for age, want := range map[time.Duration]bool{-time.Hour: true, restartDelay - time.Second: true, restartDelay: false} {
			written := []metav1.ManagedFieldsEntry{{}, {Time: &metav1.Time{Time: time.Now().Add(-age)}}}
			NewWithT(t).Expect(mayRestart(&metav1.ObjectMeta{ResourceVersion: "9", ManagedFields: written}, app)).To(Equal(want), "%s", age)
		}
	})
}
