package faults

import (
	"maps"
	"strings"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/labels"
)

// TestDefaultIngressClassChanges restarts the operator with a series of different default ingress classes and
// annotations, and checks the annotations of three Ingresses. The first Ingress was created with the default class,
// alb. The second specifies alb explicitly, and the third specifies alb-internal.
func TestDefaultIngressClassChanges(t *testing.T) {
	const public = "kubernetes.io/ingress.class=alb,scheme=public"
	// An annotation that the settings no longer contain stays.
	const second = "kubernetes.io/ingress.class=alb,scheme=second"
	changes := []struct{ name, class, annotations, onALB, onInternal string }{
		{"the class is removed", "", public, public, ""},
		{"the annotations change later", "", "scheme=other,new=1", public, ""},
		{"the class returns", "alb", "scheme=second", second, ""},
		{"class and annotations change together", "traefik", "scheme=third,new=1", second, ""},
		{"a class in use becomes the default", "alb-internal", "scheme=internal", second, "scheme=internal"},
		{"both are removed", "", "", second, "scheme=internal"},
	}
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		r := newSiteRun(t)
		r.runSiteSteps(t,
			together(apply(namespacesYAML), restartWithIngresses("alb", public)),
			applyApplication("default", siteWorkloadSpec+"route: {hostnames: [a.example.com]}"),
			applyApplication("named", siteWorkloadSpec+"route: {hostnames: [b.example.com], ingressClass: alb}"),
			applyApplication("internal",
				siteWorkloadSpec+"route: {hostnames: [c.example.com], ingressClass: alb-internal}"),
		)
		for _, c := range changes {
			r.runSiteSteps(t, restartWithIngresses(c.class, c.annotations))
			want := map[string]string{"default": c.onALB, "named": c.onALB, "internal": c.onInternal}
			g.Expect(r.ingressAnnotations()).To(Equal(want), c.name)
		}
		g.Expect(r.writesAtRest()).To(BeEmpty())
		g.Expect(r.events).NotTo(ContainElement(ContainSubstring("DriftCorrected")))
	})
}

// restartWithIngresses restarts the operator with no Gateway and with the given default ingress class and annotations.
// The annotations have the form "a=1,b=2".
func restartWithIngresses(class, annotations string) step {
	return action(func(r *run) (err error) {
		r.site.Gateway = ""
		r.site.IngressClass = class
		r.site.IngressAnnotations, err = labels.ConvertSelectorToLabelsMap(annotations)
		r.operator.terminate()
		r.startOperator()
		return err
	})
}

// ingressAnnotations returns the annotations of each Ingress, except for the operator's internal annotations.
func (r *run) ingressAnnotations() map[string]string {
	all := map[string]string{}
	for _, o := range r.world.Objects() {
		if o.GetKind() != "Ingress" {
			continue
		}
		annotations := o.GetAnnotations()
		maps.DeleteFunc(annotations, func(key, _ string) bool {
			return strings.HasPrefix(key, "platform.steward.sh/") || strings.HasPrefix(key, "terdut.ryuvia.com/")
		})
		all[o.GetName()] = labels.Set(annotations).String()
	}
	return all
}
