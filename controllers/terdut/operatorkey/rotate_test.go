package operatorkey_test

import (
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

func TestConditionExplainsWhyASharedKeyIsNotRotated(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		w := newWorld(t, refserver.Options{Capabilities: &refserver.Capabilities{}})
		provided := w.givenKey()
		w.spec.Spec.Bootstrap = &v1alpha1.ServerBootstrap{AdminKeySecretRef: w.give("admin", provided)}

		rotate(w)

		g.Expect(w.settle()).To(Equal(v1alpha1.ReasonSharedIdentity))
		g.Expect(string(w.secret().Data[v1alpha1.KeyKey])).To(Equal(provided))
		g.Expect(w.condition.Message).To(ContainSubstring("cannot rotate it"))
	})
}
