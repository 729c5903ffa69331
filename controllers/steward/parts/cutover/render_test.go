package cutover

import (
	"testing"

	. "github.com/onsi/gomega"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
)

func TestUnreadyTargetIsPolledQuicklyOnlyWhileTheServiceIsDown(t *testing.T) {
	g := NewWithT(t)
	app := &v1alpha1.Application{}
	facts := &Facts{move: move{from: "shop-db-app", to: "copy-db-app", due: true}, unready: &cnpg.Cluster{}}
	g.Expect(obstacle(app, facts.move, facts).After).To(Equal(status.PollInterval))
	facts.marked = true
	g.Expect(obstacle(app, facts.move, facts).After).To(Equal(pollInterval))
}
