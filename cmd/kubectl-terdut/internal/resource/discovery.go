package resource

import (
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/restmapper"
)

// NewMapper returns a RESTMapper that discovers the cluster's kinds once, when it is first used. The default mapper of
// controller-runtime repeats the discovery for each use of a kind that is not installed.
func NewMapper(api discovery.DiscoveryInterface) meta.RESTMapper {
	m := &mapper{}
	m.RESTMapper = meta.NewLazyRESTMapperLoader(func() (meta.RESTMapper, error) {
		groups, lists, err := discovery.ServerGroupsAndResources(api)
		if m.failed, _ = discovery.GroupDiscoveryFailedErrorGroups(err); err != nil && m.failed == nil {
			return nil, fmt.Errorf("failed to get server groups: %w", err)
		}
		return restmapper.NewDiscoveryRESTMapper(arrange(groups, lists)), nil
	})
	return m
}

type mapper struct {
	meta.RESTMapper
	// failed maps each API version that could not be discovered to its error. For example, discovery fails for an
	// aggregated API whose server is down.
	failed map[schema.GroupVersion]error
}

// RESTMapping implements meta.RESTMapper. A kind whose group could not be discovered does not count as missing.
func (m *mapper) RESTMapping(kind schema.GroupKind, versions ...string) (*meta.RESTMapping, error) {
	mapping, err := m.RESTMapper.RESTMapping(kind, versions...)
	for version, cause := range m.failed {
		if err != nil && version.Group == kind.Group {
			return nil, fmt.Errorf("discover %s: %w", version, cause)
		}
	}
	return mapping, err
}

func arrange(groups []*metav1.APIGroup, lists []*metav1.APIResourceList) (all []*restmapper.APIGroupResources) {
	byVersion := map[string][]metav1.APIResource{}
	for _, list := range lists {
		byVersion[list.GroupVersion] = list.APIResources
	}
	for _, group := range groups {
		resources := map[string][]metav1.APIResource{}
		for _, version := range group.Versions {
			resources[version.Version] = byVersion[version.GroupVersion]
		}
		all = append(all, &restmapper.APIGroupResources{Group: *group, VersionedResources: resources})
	}
	return all
}
