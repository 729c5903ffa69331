package route

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
)

const (
	// annotationRecord is the annotation on the workload's Service that stores the route's [Record] as JSON.
	annotationRecord = v1alpha1.Domain + "/route"
	// annotationTeamKeys is set on an Ingress. Its value is the comma-separated list of the annotation keys that were
	// copied from spec.route.annotations.
	annotationTeamKeys = v1alpha1.Domain + "/route-annotations"
)

// Record stores the paths, filters and annotations of a route. It is saved on the workload's Service rather than on the
// route itself, so that a deleted route can be recreated as it was. Teams can edit that Service, so a Record must never
// allow anything that the Application's spec could not.
type Record struct {
	Paths      []route.Path `json:"paths,omitempty"`
	Protection Protection   `json:"protection,omitempty"`
	// Revision is the ID of the revision that the spec described when the record was written. Comparing it with the
	// current ID shows whether an edit of the spec also starts a release. It is empty if the route has no filters or
	// annotations.
	Revision string `json:"revision,omitempty"`
	// Ended lists the filters and annotations that were replaced or changed together with a release, for as long as
	// that release is in progress. Such changes take effect immediately and cause a warning. Annotation values are not
	// stored.
	Ended Protection `json:"ended,omitempty"`
	// Served maps a revision's number to the protection with which it last served. Revisions without any are omitted.
	Served map[int64]Protection `json:"served,omitempty"`
	// RestoredFor is the number of the revision whose protection a rollback has brought back, or 0.
	RestoredFor int64 `json:"restoredFor,omitempty"`
}

// parseRecord decodes a Record from the value of its annotation. It returns nil if the value is empty or malformed.
func parseRecord(text string) *Record {
	record := &Record{}
	if json.Unmarshal([]byte(text), record) != nil {
		return nil
	}
	record.Paths = slices.DeleteFunc(record.Paths, func(path route.Path) bool { return !strings.HasPrefix(path.Prefix, "/") })
	return record
}

// KeptForRelease returns the filters and annotations that were removed from the spec but stay on the route until a
// release has finished. It reads them from the record on the workload's Service.
func KeptForRelease(service *corev1.Service) Protection {
	record := parseRecord(service.Annotations[annotationRecord])
	if record == nil {
		return nil
	}
	return slices.DeleteFunc(record.Protection, func(s Safeguard) bool { return s.Until == 0 })
}

// text encodes the record as the value of its annotation. It returns an empty string if the record contains neither
// paths nor protection.
func (r *Record) text() string {
	if len(r.Paths) == 0 && len(r.Protection) == 0 && len(r.Served) == 0 {
		return ""
	}
	// A Record contains only types that can always be marshaled.
	text, _ := json.Marshal(r)
	return string(text)
}

// lastRecord returns the state of the route before this reconcile. If no record is stored, it uses the filters or
// annotations of the existing route. The result then has no revision ID, so a removed filter or annotation is
// attributed to any release that is in progress.
func (facts *Facts) lastRecord(wanted route.Proxy) Record {
	if facts.Record != nil {
		return *facts.Record
	}
	return Record{Protection: facts.protection(wanted)}
}

// protection returns the filters or annotations of the existing route. It prefers the kind of route that the given
// proxy uses, and falls back to the other kind if no such route exists.
func (facts *Facts) protection(proxy route.Proxy) Protection {
	isIngress := proxy.IsIngress()
	if !facts.hasKind(isIngress) {
		isIngress = !isIngress
	}
	return facts.protectionOfKind(isIngress)
}

func (facts *Facts) protectionOfKind(isIngress bool) Protection {
	if isIngress {
		return newProtection(nil, teamAnnotations(facts.Ingress))
	}
	return newProtection(facts.Filters, nil)
}

func (facts *Facts) hasKind(isIngress bool) bool {
	if isIngress {
		return facts.Ingress != nil
	}
	return facts.HasHTTPRoute
}

// proxyOfOtherKind returns the Gateway of the existing HTTPRoute if the given proxy is an ingress class, and the class
// of the existing Ingress if the given proxy is a Gateway. The second result reports whether that route exists.
func (facts *Facts) proxyOfOtherKind(proxy route.Proxy) (other route.Proxy, exists bool) {
	if proxy.IsIngress() {
		return facts.Gateway, facts.HasHTTPRoute
	}
	return route.Proxy{IngressClass: classOf(facts.Ingress)}, facts.Ingress != nil
}

// teamAnnotations returns the annotations of an Ingress that were copied from spec.route.annotations. The Ingress may
// be nil.
func teamAnnotations(ingress *networkingv1.Ingress) map[string]string {
	annotations := map[string]string{}
	if ingress == nil {
		return annotations
	}
	for key := range strings.SplitSeq(ingress.Annotations[annotationTeamKeys], ",") {
		if value, found := ingress.Annotations[key]; found {
			annotations[key] = value
		}
	}
	return annotations
}

// withKeyList returns a copy of the user-defined annotations, with an additional annotation that lists their keys. It
// returns nil if there are no annotations.
func withKeyList(annotations map[string]string) map[string]string {
	if len(annotations) == 0 {
		return nil
	}
	all := maps.Clone(annotations)
	all[annotationTeamKeys] = strings.Join(slices.Sorted(maps.Keys(annotations)), ",")
	return all
}
