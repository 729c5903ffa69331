package route

import (
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// The annotations that cert-manager sets on the Secret of a certificate. They contain the certificate's DNS names,
// separated by commas, and the name of its issuer.
const (
	annotationAltNames   = "cert-manager.io/alt-names"
	annotationIssuerName = "cert-manager.io/issuer-name"
)

// CachedAnnotations returns the annotations that the operator's cluster-wide Secret cache must preserve for an object.
// For the TLS Secret of a route, these are cert-manager's annotations with the DNS names and the issuer. For any other
// object, it returns nil.
func CachedAnnotations(o metav1.Object) map[string]string {
	if o.GetAnnotations()[annotationAltNames] == "" || !strings.HasSuffix(o.GetName(), v1alpha1.CertificateSecretName("")) {
		return nil
	}
	kept := maps.Clone(o.GetAnnotations())
	maps.DeleteFunc(kept, func(key, _ string) bool { return key != annotationAltNames && key != annotationIssuerName })
	return kept
}

// issuerWarning returns a warning if the current certificate of an Ingress is known to come from a different issuer
// than the configured one. cert-manager leaves the old certificate in place until the configured issuer provides a new
// one, and does not renew it with the old issuer in the meantime.
func issuerWarning(app *v1alpha1.Application, settings site.Settings, facts *Facts) warning.Warning {
	wanted := certificateIssuer(app, settings, facts)
	if wanted == "" || facts.CertificateIssuer == "" || facts.CertificateIssuer == wanted {
		return warning.Warning{}
	}
	return warning.Data(
		"the current certificate was issued by %s, and will not be renewed until ClusterIssuer %s issues a new one. "+
			"If this warning persists, check the name of the issuer, and run kubectl -n %s describe "+
			"certificaterequests", status.Shorten(facts.CertificateIssuer), wanted, app.Namespace)
}

// certificateWarning returns a warning if the certificate of an Ingress is known not to cover all hostnames in the
// spec.
func certificateWarning(app *v1alpha1.Application, facts *Facts) warning.Warning {
	if facts.CertificateNames == "" {
		return warning.Warning{}
	}
	names := strings.Split(facts.CertificateNames, ",")
	missing := slices.DeleteFunc(slices.Clone(app.Spec.Route.Hostnames), func(hostname string) bool {
		_, parent, _ := strings.Cut(hostname, ".")
		return slices.Contains(names, hostname) || slices.Contains(names, "*."+parent)
	})
	if len(missing) == 0 {
		return warning.Warning{}
	}
	return warning.Data(
		"the certificate does not cover %s, and one failing hostname blocks its renewal for all hostnames. If this "+
			"warning persists, point the hostname's DNS at the Ingress, or remove the hostname from "+
			"spec.route.hostnames",
		status.Shorten(strings.Join(missing, ", ")))
}
