package isolation

import (
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/report"
)

// Status returns the message for the NetworkReady condition. The message only confirms that the NetworkPolicies exist,
// because the operator cannot observe whether the network plugin enforces them.
func Status(app *v1alpha1.Application, snap *live.Snapshot, rep *report.Report) (string, error) {
	switch policies := rep.Results.Of(v1alpha1.ConditionNetworkReady, kinds.NetworkPolicy); {
	case app.Spec.Network == nil:
		return "", nil
	case snap.Network.Sandbox:
		return "the sandbox's own NetworkPolicies apply; spec.network takes effect only after the service is promoted " +
			"to production", nil
	case len(policies) == 0:
		return "there is no workload, database or queue to isolate", nil
	}
	return "the NetworkPolicies are applied; they take effect only if the cluster's network plugin enforces them", nil
}
