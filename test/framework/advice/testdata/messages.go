package messages

import (
	"fmt"

	"example.com/other"

	"git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// kubectl get comments is no advice.
func messages(app *other.App) []string {
	subject := fmt.Sprintf("-n %s sapp/%s", app.Namespace, app.Name)
	return []string{
		other.Waiting(app, "%d of %s fail: see kubectl -n %s "+"describe job %[2]s. Then wait", 3, app.Name, app.Namespace),
		"Look (kubectl get pods -l " + v1alpha1.LabelApplication + "=" + app.Name + ") at them",
		fmt.Sprintf("kubectl terdut status %s says why", subject),
		fmt.Sprintf("Tell the platform team. Run kubectl get %s, or have the platform team run kubectl get nodes", "a,b"),
		`kubectl patch a -p '{"b": "c, d"}'   # or change the manifest`,
		fmt.Sprintf("It is late: "+format, app.Name),
	}
}

const (
	format = "see kubectl get %s"
	plain  = "see kubectl get plain"
)
