package apply

import (
	"encoding/json"
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// As returns a value of an API as its apply configuration, which has the same JSON.
func As[C any](from any) *C {
	to := new(C)
	raw, err := json.Marshal(from)
	if err == nil {
		err = json.Unmarshal(raw, to)
	}
	if err != nil {
		panic(fmt.Sprintf("render %T as %T: %v", from, to, err))
	}
	return to
}

// Custom returns the configuration of a custom resource, whose spec is a struct of the caller.
func Custom(kind schema.GroupVersionKind, metadata metav1.ObjectMeta, spec any) runtime.ApplyConfiguration {
	return &custom{APIVersion: kind.GroupVersion().String(), Kind: kind.Kind, Metadata: metadata, Spec: spec}
}

type custom struct {
	APIVersion string            `json:"apiVersion"`
	Kind       string            `json:"kind"`
	Metadata   metav1.ObjectMeta `json:"metadata"`
	Spec       any               `json:"spec"`
}

// IsApplyConfiguration implements runtime.ApplyConfiguration.
func (*custom) IsApplyConfiguration() {}

// LabelValue returns a text as the value of a label.
func LabelValue(text string) string {
	safe := strings.Map(func(r rune) rune {
		if r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || r == '-' || r == '.' {
			return r
		}
		return '_'
	}, text)
	return strings.Trim(safe[:min(len(safe), 63)], "-._")
}
