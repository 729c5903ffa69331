//go:build integration

package plugin_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/client-go/util/keyutil"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

func TestRecipeForASecretFromAFile(t *testing.T) {
	const heading = "Your own secrets"
	w := newWorkplace(t)
	w.Create(testenv.NewSecret(w.Tenant, "shop", "OTHER", "a"))
	command := w.recipe("secrets.md", heading, "--from-file")
	w.expectFailure(teamMember, command, "key.pem")
	w.Expect(w.Secret(w.Tenant, "shop")).To(Equal(map[string]string{"OTHER": "a"}))

	for range 2 {
		key, err := keyutil.MakeEllipticPrivateKeyPEM()
		w.Expect(err).NotTo(HaveOccurred())
		w.save("key.pem", string(key))
		w.as(teamMember, command)
		w.Expect(w.Secret(w.Tenant, "shop")).To(Equal(map[string]string{"OTHER": "a", "SIGNING_KEY": string(key)}))
	}
}

func TestRecipesForPrivateImages(t *testing.T) {
	w := newWorkplace(t)
	command := w.recipe("secrets.md", "Private images", "docker-registry")
	setToken := func(token string) {
		t.Helper()
		w.as(teamMember, "TOKEN="+token+"\n"+command)
		w.Expect(w.Secret(w.Tenant, "registry")).To(HaveKeyWithValue(".dockerconfigjson", ContainSubstring(`"password":"`+token+`"`)))
	}
	setToken("first")
	setToken("second")

	t.Log("the token is also replaced in a Secret that kubectl create has written")
	create, _, _ := strings.Cut(command, "--dry-run")
	w.as(teamMember, "kubectl delete secret registry; TOKEN=third\n"+create)
	setToken("fourth")

	w.Eventually(w.Read).WithArguments(objects.New("v1", "ServiceAccount", w.Tenant, "default")).Should(Succeed())
	for range 2 {
		w.as(platformTeam, w.recipe("secrets.md", "One pull secret for all teams", "patch"))
	}
	w.deployShop("tier: development, " + shopWorkload)
	w.Expect(w.as(teamMember, "kubectl get pods -o jsonpath='{..imagePullSecrets[*].name}'")).To(Equal("registry"))
}

func TestRecipeForGeneratedKeys(t *testing.T) {
	const heading = "Generate a key"
	w := newWorkplace(t)
	w.deployShop("tier: development, " + shopWorkload)
	var keys []string
	for range 2 {
		w.patchShop(w.recipe("secrets.md", heading, "generate:"))
		settle(w.Install, w.app, "Ready")
		keys = append(keys, w.as(teamMember, w.recipe("secrets.md", heading, "kubectl get")))
	}
	w.Expect(keys).To(HaveExactElements(MatchRegexp(`^[A-Z0-9]{64}$`), keys[0]))
}
