package access

import (
	"cmp"
	"context"

	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
)

// RequestedMode returns spec.credentials.mode of a TerdutServer, which defaults to Auto.
func RequestedMode(server *v1alpha1.TerdutServer) v1alpha1.CredentialsMode {
	return cmp.Or(ptr.Deref(server.Spec.Credentials, v1alpha1.ServerCredentials{}).Mode, v1alpha1.CredentialsAuto)
}

// EffectiveMode returns the credentials mode that applies to a server, which determines whether each team receives its
// own API key. The mode Auto resolves to Scoped if the server supports service accounts, and to OperatorOnly if it does
// not.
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
