package route

import (
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// annotationAltNames is where cert-manager lists the DNS names of the certificate in a Secret, separated by commas.
const annotationAltNames = "cert-manager.io/alt-names"

// CachedAnnotations returns the annotations that the cache of all Secrets has to keep: the names of a route's certificate.
// For other objects it returns nil.
func CachedAnnotations(o metav1.Object) map[string]string {
	names := o.GetAnnotations()[annotationAltNames]
	if names == "" || !strings.HasSuffix(o.GetName(), v1alpha1.CertificateSecretName("")) {
		return nil
	}
	return map[string]string{annotationAltNames: names}
}

// certificateWarning returns a warning if the certificate of an Ingress is known to lack a hostname, or "".
func certificateWarning(app *v1alpha1.Application, facts *Facts) string {
	if facts.CertificateNames == "" {
		return ""
	}
	names := strings.Split(facts.CertificateNames, ",")
	missing := slices.DeleteFunc(slices.Clone(app.Spec.Route.Hostnames), func(hostname string) bool {
		_, parent, _ := strings.Cut(hostname, ".")
		return slices.Contains(names, hostname) || slices.Contains(names, "*."+parent)
	})
	if len(missing) == 0 {
		return ""
	}
	return fmt.Sprintf("the certificate lacks %s, and cert-manager renews it only for all hostnames together: "+
		"if that lasts, point DNS at the Ingress, or remove the name from spec.route.hostnames",
		status.Shorten(strings.Join(missing, ", ")))
}
