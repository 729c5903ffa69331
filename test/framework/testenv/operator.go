package testenv

import (
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers"
)

// OperatorClient returns an uncached client that authenticates as the operator's user. Its requests are recorded in
// [Env.Requests].
func (e *Env) OperatorClient() (client.Client, error) {
	return client.New(e.operator, client.Options{Scheme: controllers.Scheme()})
}
