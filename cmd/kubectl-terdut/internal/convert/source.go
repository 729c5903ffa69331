package convert

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/compare"
)

// maxNameLength is the limit for the name of an Application.
const maxNameLength = 40

// source is a workload to convert.
type source struct {
	*unstructured.Unstructured
	workload *compare.Workload
	in       *index
	// name is the name of its Application.
	name string
	// services lists the Services that send requests to the pods. The first is replaced if its name is the Application's.
	services []*service
}

// service is a Service that selects the pods of at least one source.
type service struct {
	corev1.Service
	object *unstructured.Unstructured
	// owner is the source whose Application may replace the Service. It is nil if several sources have an equal claim.
	owner *source
}

// find returns an object in the namespace of the source, or nil.
func (s *source) find(kind, name string) *unstructured.Unstructured {
	return s.in.byName[key{s.in.keyOf(s.Unstructured).namespace, kind, name}]
}

// referrers returns the objects that name an object in the namespace of the source.
func (s *source) referrers(kind, name string) []*unstructured.Unstructured {
	return s.in.referrers[key{s.in.keyOf(s.Unstructured).namespace, kind, name}]
}

// selectedBy returns the selectors in the namespace of the source that match a set of labels.
func (s *source) selectedBy(labels map[string]string) []selector {
	return s.in.selecting(s.in.keyOf(s.Unstructured).namespace, labels)
}

// replaced returns the Service that the Application replaces, or nil.
func (s *source) replaced() *service {
	if len(s.services) == 0 || s.services[0].Name != s.name || !s.canReplace(s.services[0]) {
		return nil
	}
	return s.services[0]
}

// canReplace reports whether the operator's Service can take the place of an existing one. A load balancer or a node port
// is better kept, unless the Application needs its name.
func (s *source) canReplace(svc *service) bool {
	isPlain := cmp.Or(svc.Spec.Type, corev1.ServiceTypeClusterIP) == corev1.ServiceTypeClusterIP
	return svc.owner == s && svc.Spec.ClusterIP != corev1.ClusterIPNone && len(svc.Name) <= maxNameLength &&
		(isPlain || svc.Name == s.GetName())
}

// assignServices finds the Services of each source, and then names its Application.
func (in *index) assignServices() error {
	selected := map[*unstructured.Unstructured][]*source{}
	for _, s := range in.sources {
		for _, match := range s.selectedBy(s.workload.Template.Labels) {
			if match.object.GetKind() == "Service" && s.workload.CronJob == nil {
				selected[match.object] = append(selected[match.object], s)
			}
		}
	}
	for _, o := range in.objects {
		if len(selected[o]) == 0 {
			continue
		}
		svc := &service{object: o}
		if _, err := compare.Decode(o, &svc.Service); err != nil {
			return err
		}
		backends := svc.backends(selected[o])
		for _, s := range backends {
			s.services = append(s.services, svc)
			if len(backends) == 1 || s.GetName() == svc.Name {
				svc.owner = s
			}
		}
	}
	in.assignNames()
	return nil
}

// backends returns the sources that serve the Service, among those that it selects. A selector often matches the workers
// of a service too, which do not declare its ports.
func (svc *service) backends(selected []*source) []*source {
	if svc.Spec.Type == corev1.ServiceTypeExternalName {
		return nil
	}
	serving := func(isServed func(*compare.Workload, int32) bool) []*source {
		return slices.DeleteFunc(slices.Clone(selected), func(s *source) bool {
			serves := func(p corev1.ServicePort) bool { return isServed(s.workload, s.workload.Target(p)) }
			return !slices.ContainsFunc(svc.Spec.Ports, serves)
		})
	}
	if declaring := serving(func(w *compare.Workload, n int32) bool { return declaredBy(w, n) != nil }); len(declaring) > 0 {
		return declaring
	}
	return serving(func(_ *compare.Workload, number int32) bool { return number != 0 })
}

// assignNames names each Application after its Service, because callers use that name. An Application without one is
// named after its workload.
func (in *index) assignNames() {
	taken := sets.New[key]()
	at := func(s *source, name string) key {
		return key{namespace: in.keyOf(s.Unstructured).namespace, name: name}
	}
	for _, s := range in.sources {
		rank := func(svc *service) int {
			return slices.Index([]bool{
				s.canReplace(svc) && svc.Name == s.GetName(),
				s.canReplace(svc) && len(s.referrers("Service", svc.Name)) > 0,
				s.canReplace(svc),
				true,
			}, true)
		}
		slices.SortStableFunc(s.services, func(a, b *service) int {
			return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(len(a.Name), len(b.Name)))
		})
		if len(s.services) > 0 && s.canReplace(s.services[0]) {
			s.name = s.services[0].Name
			taken.Insert(at(s, s.name))
		}
	}
	// Name the Deployments first, because they can be adopted only under their own name.
	for _, kind := range []string{"Deployment", "StatefulSet", "CronJob"} {
		for _, s := range in.sources {
			for attempt := 1; s.name == "" && s.GetKind() == kind; attempt++ {
				if name := validName(s.GetName(), attempt); !taken.Has(at(s, name)) {
					s.name = name
					taken.Insert(at(s, name))
				}
			}
		}
	}
}

// validName turns the name of an object into one that an Application or a scratch directory may have. Each attempt after
// the first has a numbered suffix.
func validName(name string, attempt int) string {
	name = strings.ReplaceAll(name, ".", "-")
	if name == "" || name[0] < 'a' {
		name = "app-" + name
	}
	suffix := ""
	if attempt > 1 {
		suffix = fmt.Sprint("-", attempt)
	}
	return strings.TrimRight(name[:min(len(name), maxNameLength-len(suffix))], "-") + suffix
}
