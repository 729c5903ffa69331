package convert

import (
	"cmp"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/compare"
)

// configMapNames returns a pointer to each name of a ConfigMap in a pod template.
func configMapNames(w *compare.Workload) (names []*string) {
	for _, c := range w.Containers() {
		for _, e := range c.Env {
			if e.ValueFrom != nil && e.ValueFrom.ConfigMapKeyRef != nil {
				names = append(names, &e.ValueFrom.ConfigMapKeyRef.Name)
			}
		}
		for _, from := range c.EnvFrom {
			if from.ConfigMapRef != nil {
				names = append(names, &from.ConfigMapRef.Name)
			}
		}
	}
	for _, volume := range w.Template.Spec.Volumes {
		if volume.ConfigMap != nil {
			names = append(names, &volume.ConfigMap.Name)
		}
	}
	return names
}

// renameConfigMaps chooses a new name for each used ConfigMap that has the name of an Application. The operator creates a
// ConfigMap with that name, which none of the converted workloads may mistake for its own.
func (in *index) renameConfigMaps(converted []*source) {
	at := func(s *source, name string) key { return key{in.keyOf(s.Unstructured).namespace, "ConfigMap", name} }
	used, reserved := sets.New[key](), sets.New[key]()
	for _, s := range converted {
		reserved.Insert(at(s, s.name))
		for _, name := range configMapNames(s.workload) {
			used.Insert(at(s, *name))
		}
	}
	in.renames = map[key]string{}
	for _, s := range converted {
		free := at(s, s.name+"-config")
		for n := 2; in.byName[free] != nil || used.Has(free) || reserved.Has(free); n++ {
			free.name = fmt.Sprint(s.name, "-config-", n)
		}
		if used.Has(at(s, s.name)) {
			in.renames[at(s, s.name)] = free.name
		}
	}
}

// renameConfigMaps points the original pods at the new names of their ConfigMaps.
func (d *draft) renameConfigMaps() {
	for _, name := range configMapNames(d.original) {
		if renamed := d.in.renames[key{d.in.keyOf(d.Unstructured).namespace, "ConfigMap", *name}]; renamed != "" {
			d.Require("Rename ConfigMap %s to %s, also in the old pods, because the operator needs that name.", *name, renamed)
			d.formerNames[renamed] = *name
			*name = renamed
		}
	}
}

// configMap returns the text entries of a ConfigMap in the input. It returns nil if the ConfigMap is not there, or if it
// has binary entries too.
func (d *draft) configMap(name string) map[string]string {
	o := d.find("ConfigMap", cmp.Or(d.formerNames[name], name))
	if o == nil || o.Object["binaryData"] != nil {
		return nil
	}
	// A value that is not a string makes the content unknown.
	data, _, _ := unstructured.NestedStringMap(o.Object, "data")
	return data
}
