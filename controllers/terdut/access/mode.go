package access

import (
	"cmp"
	"context"

	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
)

// RequestedMode returns the credentials mode in the spec of a server.
func RequestedMode(server *v1alpha1.TerdutServer) v1alpha1.CredentialsMode {
	return cmp.Or(ptr.Deref(server.Spec.Credentials, v1alpha1.ServerCredentials{}).Mode, v1alpha1.CredentialsAuto)
}

// EffectiveMode returns which keys the namespaces of teams get. It resolves Auto by whether the server has service accounts.
func EffectiveMode(ctx context.Context, at *terdut.Server) (v1alpha1.CredentialsMode, error) {
	if mode := RequestedMode(at.Object); mode != v1alpha1.CredentialsAuto {
		return mode, nil
	}
	accounts, err := at.ServiceAccounts(ctx, false)
	if err != nil || accounts == nil {
		return v1alpha1.CredentialsOperatorOnly, err
	}
	return v1alpha1.CredentialsScoped, nil
}
