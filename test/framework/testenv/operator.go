package testenv

import (
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers"
)

// OperatorClient returns a client without a cache that is the operator's user. Its writes are recorded in Requests.
func (e *Env) OperatorClient() (client.Client, error) {
	return client.New(e.operator, client.Options{Scheme: controllers.Scheme()})
}
