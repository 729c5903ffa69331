package compare

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
)

// WithRendered prepares the comparison of a workload with the Deployment or CronJob of the given name, which is among the
// objects that the operator renders for an Application. The configMap function returns the data of a ConfigMap that the
// operator does not render, or nil.
func WithRendered(
	before *Workload, children []preview.Change, kind, name string, configMap func(string) map[string]string,
) (*Comparison, error) {
	find := func(kind, name string) *unstructured.Unstructured {
		for i := range children {
			if children[i].Kind == kind && children[i].Name == name {
				return children[i].Object
			}
		}
		return nil
	}
	rendered := find(kind, name)
	if rendered == nil {
		return nil, fmt.Errorf("the operator renders no %s %s", kind, name)
	}
	after, err := NewWorkload(rendered)
	if err != nil {
		return nil, err
	}
	after.IsAutoscaled = find("HorizontalPodAutoscaler", name) != nil
	if service := find("Service", name); service != nil {
		err = after.SetService(service)
	}
	if account := find("ServiceAccount", after.AccountName()); account != nil && err == nil {
		after.Account = &corev1.ServiceAccount{}
		_, err = Decode(account, after.Account)
	}
	known := map[string]map[string]string{"": nil}
	dataOf := func(source string) map[string]string {
		if _, found := known[source]; found {
			return known[source]
		}
		// The original may have a ConfigMap with the Application's name, which the rendered pods never mount.
		if own := find("ConfigMap", source); own != nil && source != after.AccountName() {
			known[source], _, _ = unstructured.NestedStringMap(own.Object, "data")
		} else {
			known[source] = configMap(source)
		}
		return known[source]
	}
	return &Comparison{Before: before, After: after, configMap: dataOf}, err
}
