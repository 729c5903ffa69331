package site

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"
)

// AnnotationKeys is a list of annotation keys. A pointer to it is the value of a flag.
type AnnotationKeys []string

// Set adds keys that are separated by commas.
func (k *AnnotationKeys) Set(value string) error {
	*k = append(*k, strings.FieldsFunc(value, func(r rune) bool { return r == ',' })...)
	return nil
}

// String returns the keys, separated by commas.
func (k *AnnotationKeys) String() string { return strings.Join(*k, ",") }

// Type names the value in the help of the plugin.
func (*AnnotationKeys) Type() string { return "keys" }

// check returns an error for a key that is malformed or reserved.
func (k *AnnotationKeys) check() error {
	for _, key := range *k {
		if len(validation.IsQualifiedName(key)) > 0 {
			return fmt.Errorf("--steward-route-annotation-keys is refused for %q: write whole keys without wildcards, "+
				"such as traefik.ingress.kubernetes.io/router.middlewares", key)
		}
		if IsReservedAnnotation(key) {
			return fmt.Errorf("--steward-route-annotation-keys is refused for %q: remove it, because the operator "+
				"sets its own annotations, the class and the certificate of an Ingress", key)
		}
	}
	return nil
}

// IsReservedAnnotation reports whether no site can permit an annotation of an Ingress. These keys hold the operator's state,
// or choose a class or a certificate, which would bypass the rules for Applications.
func IsReservedAnnotation(key string) bool {
	domain, _, _ := strings.Cut(key, "/")
	return slices.Contains([]string{"platform.steward.sh", "terdut.ryuvia.com", "cert-manager.io"}, domain) ||
		slices.Contains([]string{"kubernetes.io/ingress.class", "kubernetes.io/tls-acme"}, key)
}

// PermitsAnnotation reports whether a team may set an annotation on its Ingress.
func (s *Settings) PermitsAnnotation(key string) bool {
	return slices.Contains(s.RouteAnnotationKeys, key) && !s.SetsAnnotation(key)
}

// SetsAnnotation reports whether the operator or the site decides the value of an annotation of Ingresses.
func (s *Settings) SetsAnnotation(key string) bool {
	_, isOfSite := s.IngressAnnotations[key]
	return isOfSite || IsReservedAnnotation(key)
}
