package site

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"
)

// AnnotationIssuer names the ClusterIssuer from which cert-manager requests the certificate of an Ingress.
const AnnotationIssuer = "cert-manager.io/cluster-issuer"

// AnnotationIngressClass selects the class of an Ingress that does not set spec.ingressClassName.
const AnnotationIngressClass = "kubernetes.io/ingress.class"

// AnnotationKeys is a list of annotation keys. A pointer to it implements [flag.Value].
type AnnotationKeys []string

// Set appends the keys of a comma-separated list.
func (k *AnnotationKeys) Set(value string) error {
	*k = append(*k, strings.FieldsFunc(value, func(r rune) bool { return r == ',' })...)
	return nil
}

// String returns the keys, separated by commas.
func (k *AnnotationKeys) String() string { return strings.Join(*k, ",") }

// Type returns the placeholder that the kubectl plugin's help shows for the flag's value.
func (*AnnotationKeys) Type() string { return "keys" }

// check returns an error if any key is malformed or reserved.
func (k *AnnotationKeys) check() error {
	for _, key := range *k {
		if len(validation.IsQualifiedName(key)) > 0 {
			return fmt.Errorf("--steward-route-annotation-keys is invalid: %q is not an annotation key. List "+
				"complete keys without wildcards, such as traefik.ingress.kubernetes.io/router.middlewares", key)
		}
		if IsReservedAnnotation(key) {
			return fmt.Errorf("--steward-route-annotation-keys is invalid: %q is reserved. Remove this key from the "+
				"flag. Applications may not set the operator's own annotations, or annotations that select the class "+
				"or certificate of an Ingress",
				key)
		}
	}
	return nil
}

// IsReservedAnnotation reports whether an Ingress annotation is forbidden in Applications, regardless of the site
// settings. Some reserved keys store the operator's own state. The others select an ingress class or a certificate, and
// would let a team bypass the rules that apply to Applications.
func IsReservedAnnotation(key string) bool {
	domain, _, _ := strings.Cut(key, "/")
	return slices.Contains([]string{"platform.steward.sh", "terdut.ryuvia.com", "cert-manager.io"}, domain) ||
		slices.Contains([]string{AnnotationIngressClass, "kubernetes.io/tls-acme"}, key)
}

// PermitsAnnotation reports whether an Application may set the given annotation on its Ingress.
func (s *Settings) PermitsAnnotation(key string) bool {
	return slices.Contains(s.RouteAnnotationKeys, key) && !s.SetsAnnotation(key)
}

// SetsAnnotation reports whether the value of an Ingress annotation is controlled by the operator or by the site
// settings, so that an Application cannot set it.
func (s *Settings) SetsAnnotation(key string) bool {
	_, isOfSite := s.IngressAnnotations[key]
	return isOfSite || IsReservedAnnotation(key)
}
