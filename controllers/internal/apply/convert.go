package apply

import (
	"encoding/json"
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// As converts a value to the type C by encoding it as JSON and decoding it again. It is mainly used to convert between
// an API type and its apply configuration, which have the same JSON form. It panics if the conversion fails.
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

// Custom returns an apply configuration for a custom resource that has no generated one. spec can be any struct that
// encodes to the resource's spec.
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

// LabelValue converts text to a valid label value. It replaces invalid characters with underscores, truncates the
// result to 63 characters, and trims punctuation from both ends.
func LabelValue(text string) string {
	safe := strings.Map(func(r rune) rune {
		isAlphanumeric := (r >= 'a' && r <= 'z') || (r >= 'A' && r <= 'Z') || (r >= '0' && r <= '9')
		if isAlphanumeric || r == '-' || r == '.' {
			return r
		}
		return '_'
	}, text)
	return strings.Trim(safe[:min(len(safe), 63)], "-._")
}
