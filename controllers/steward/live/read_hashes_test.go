package live_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// secrets is a fake API server that counts how often the values of each Secret are read. It supports only Get.
type secrets struct {
	client.Reader
	values map[string]string
	reads  map[string]int
}

func (s *secrets) Get(_ context.Context, key client.ObjectKey, object client.Object, _ ...client.GetOption) error {
	value, exists := s.values[key.Name]
	if !exists {
		return apierrors.NewNotFound(corev1.Resource("secrets"), key.Name)
	}
	object.SetUID(types.UID(key.Name))
	if secret, isWhole := object.(*corev1.Secret); isWhole {
		s.reads[key.Name]++
		secret.Data = map[string][]byte{"a": []byte(value), "b": []byte("\x00\n")}
	}
	return nil
}

// The shared Secrets do not fit into the cache together, and each Deployment uses others before and between them.
func TestSharedSecretsAreHashedInOnePass(t *testing.T) {
	g := NewWithT(t)
	api := &secrets{values: map[string]string{}, reads: map[string]int{}}
	all := []live.Hashed{{Deployment: "without-values"}}
	want := []string{""}
	for worker := range 4 {
		h := live.Hashed{Deployment: fmt.Sprint("shop-", worker), Uses: []spec.Use{{Ref: kinds.Secret.Named("missing")}}}
		var text strings.Builder
		for i := range 10 {
			if i%3 < worker {
				own := fmt.Sprint("own-", worker, "-", i)
				api.values[own] = own
				h.Uses = append(h.Uses, spec.Use{Ref: kinds.Secret.Named(own), Key: "a"})
				fmt.Fprintf(&text, `%s/a="%[1]s";`, own)
			}
			shared := fmt.Sprint("shared-", i)
			api.values[shared] = strings.Repeat(fmt.Sprint(i), 1e6)
			h.Uses = append(h.Uses, spec.Use{Ref: kinds.Secret.Named(shared), Mounted: true})
			fmt.Fprintf(&text, `%s/a="%s";%[1]s/b="\x00\n";`, shared, api.values[shared])
		}
		sum, err := pods.SecretsHash(text.String(), "prod/"+h.Deployment)
		g.Expect(err).NotTo(HaveOccurred())
		all = append(all, h)
		want = append(want, sum)
	}

	reader := &live.Reader{Sources: live.NewSourceCache(api, &secrets{}, api, time.Hour)}
	hash := func() ([]string, error) {
		return reader.HashValues(t.Context(), shop(t, ""), live.NewSnapshot(site.Settings{}, time.Time{}), all...)
	}
	g.Expect(hash()).To(Equal(want))
	g.Expect(api.reads).To(HaveEach(BeNumerically("<=", 2)), "one read for the keys, and one for the hashes")
	clear(api.reads)
	g.Expect(hash()).To(Equal(want))
	g.Expect(api.reads).To(BeEmpty())
}
