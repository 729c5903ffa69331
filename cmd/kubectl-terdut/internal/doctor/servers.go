package doctor

import (
	"slices"

	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/controllers/decode"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/paging"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
)

// asServer decodes a TerdutServer as far as possible. It ignores values that cannot be decoded, because the operator
// already reports them.
func asServer(r *resource.Resource) *v1alpha1.TerdutServer {
	server := &v1alpha1.TerdutServer{}
	_ = decode.Readable(r.Object.Object, server)
	return server
}

// ntfyOf determines from the spec of a TerdutServer whether it has an ntfy server. The result is No, Configured or
// Unknown.
func ntfyOf(r *resource.Resource) Presence {
	switch server := asServer(r); {
	case paging.LacksNtfy(server):
		return No
	case server.Spec.External == nil && ptr.Deref(server.Spec.Notify, v1alpha1.ServerNotify{}).NtfyURL != "":
		return Configured
	}
	return Unknown
}

// signInOf determines from the spec of a TerdutServer whether users have a way to sign in. The result is No, Configured
// or Unknown.
func signInOf(r *resource.Resource) Presence {
	spec := asServer(r).Spec
	isAboutSignIn := func(v v1alpha1.ServerEnvVar) bool {
		return v.Name == wire.EnvPasswordLogin || v.Name == wire.EnvOIDCEnabled
	}
	switch {
	case ptr.Deref(spec.PasswordLogin, true), resource.At(r.Object, "spec", "oidc", "enabled") == true:
		return Configured
	case spec.External != nil, len(spec.Args) > 0, slices.ContainsFunc(spec.ExtraEnv, isAboutSignIn):
		return Unknown
	}
	return No
}

// serverGaps returns a "could not check" message for each setting that cannot be determined from the spec of a
// TerdutServer.
func serverGaps(r *resource.Resource) []string {
	because := ", because its args or extraEnv may configure this"
	if asServer(r).Spec.External != nil {
		because = ", because it is an external server"
	}
	var out []string
	if ntfyOf(r) == Unknown {
		out = append(out, "could not check whether "+r.Key()+" has an ntfy server"+because)
	}
	if signInOf(r) == Unknown {
		out = append(out, "could not check whether anyone can sign in to "+r.Key()+because)
	}
	return out
}
