package site

import (
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/yaml"
)

// Placement restricts the nodes on which a pod can be scheduled. The zero value allows every node that has no taints.
type Placement struct {
	NodeSelector map[string]string   `json:"nodeSelector,omitempty"`
	Tolerations  []corev1.Toleration `json:"tolerations,omitempty"`
}

// IsEmpty reports whether the placement has neither a node selector nor any tolerations.
func (p Placement) IsEmpty() bool { return len(p.NodeSelector) == 0 && len(p.Tolerations) == 0 }

func (s *Settings) setDataNodes(text string) error {
	placement, err := parsePlacement(text)
	if err != nil {
		return fmt.Errorf("--steward-data-nodes is not valid: %w", err)
	}
	s.DataNodes = placement
	return nil
}

// parsePlacement decodes a Placement from JSON or YAML, and rejects values that would be invalid in a pod spec. A
// database, cache or queue keeps the placement that it was created with, so correcting the setting later would not
// repair it.
func parsePlacement(text string) (Placement, error) {
	var p Placement
	if err := yaml.UnmarshalStrict([]byte(text), &p); err != nil {
		return Placement{}, fmt.Errorf("expected an object with the fields nodeSelector and tolerations, as in a pod "+
			"spec: %w", err)
	}
	if _, err := labels.ValidatedSelectorFromSet(p.NodeSelector); err != nil {
		return Placement{}, fmt.Errorf("nodeSelector: %w", err)
	}
	for i := range p.Tolerations {
		if err := checkToleration(&p.Tolerations[i]); err != nil {
			return Placement{}, fmt.Errorf("tolerations[%d]: %w", i, err)
		}
	}
	return p, nil
}

func checkToleration(t *corev1.Toleration) error {
	effects := []corev1.TaintEffect{corev1.TaintEffectNoSchedule, corev1.TaintEffectPreferNoSchedule, corev1.TaintEffectNoExecute}
	anyValue := t.Operator == corev1.TolerationOpExists
	switch {
	case t.Operator != "" && t.Operator != corev1.TolerationOpEqual && !anyValue:
		return errors.New("set operator to Equal or Exists")
	case t.Key == "" && !anyValue:
		return errors.New("the toleration has no key: set a key, or set operator to Exists")
	case t.Key != "" && len(validation.IsQualifiedName(t.Key)) > 0, len(validation.IsValidLabelValue(t.Value)) > 0:
		return errors.New("key and value must follow the syntax of Kubernetes labels")
	case t.Value != "" && anyValue:
		return errors.New("a toleration with the operator Exists cannot have a value: remove the value, or set " +
			"operator to Equal")
	case t.Effect != "" && !slices.Contains(effects, t.Effect):
		return fmt.Errorf("set effect to one of %v", effects)
	case t.TolerationSeconds != nil && t.Effect != corev1.TaintEffectNoExecute:
		return errors.New("remove tolerationSeconds, or set effect to NoExecute")
	}
	return nil
}
