package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// SchemeGroupVersion is the group and version of every type in this package.
var SchemeGroupVersion = schema.GroupVersion{Group: "tendtech.io", Version: "v1alpha1"}

// AddToScheme registers the types of this package with the given scheme.
func AddToScheme(scheme *runtime.Scheme) error {
	scheme.AddKnownTypes(SchemeGroupVersion, &App{}, &AppList{}, &AppClass{}, &AppClassList{})
	metav1.AddToGroupVersion(scheme, SchemeGroupVersion)
	return nil
}
