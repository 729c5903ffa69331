package status

import (
	"fmt"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"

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
		fails   bool
	}{
		"a ConfigMap":     {"configMapRef", time.Minute, true},
		"a Secret":        {"secretRef", time.Minute, false},
		"a single glance": {"configMapRef", 0, false},
	} {
		t.Run(name, func(t *testing.T) {
			// The operator restarts the pods after five seconds, which is after the sixth read.
			states := slices.Repeat([]string{fmt.Sprintf(application, c.source, ready)}, 6)
			states = append(states, fmt.Sprintf(application, c.source, failed))
			w := Waiter{Interval: time.Millisecond, Timeout: c.timeout, Progress: func(string) {}}
			w.Client = &history{clustertest.New(t), states}
			var shop Selection
			shop.Objects = append(shop.Objects, resource.Application.Object("payments", "shop"))
			_, err := w.UntilReady(t.Context(), shop)
			if c.fails {
				NewWithT(t).Expect(err).To(MatchError(ContainSubstring("RolloutFailed")))
			} else {
				NewWithT(t).Expect(err).NotTo(HaveOccurred())
			}

			w.Client = &history{clustertest.New(t), states[:1]}
			NewWithT(t).Expect(w.UntilReady(t.Context(), shop)).Error().NotTo(HaveOccurred(), "nothing has changed")
		})
	}
}
