//go:build integration && linux

package restic_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	batchv1ac "k8s.io/client-go/applyconfigurations/batch/v1"
	"sigs.k8s.io/yaml"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/stewardtest"
)

func TestKeysComeBackAsSecrets(t *testing.T) {
	v := newSite(t, nobody).newVolume("")
	v.env["POD_NAMESPACE"] = "prod"
	f := stewardtest.New(t, "{workload: {image: shop, generate: [{name: SECRET_KEY}, {name: 'NO'}]}, database: {}}")
	f.Snap.Site.VolumeBackupSecret = "restic"
	f.Snap.Volume.AssumeStore()
	f.Snap.Keys[kinds.Secret.Named("shop.secret-key")] = sets.New("SECRET_KEY")
	f.Snap.Keys[kinds.Secret.Named("shop.no")] = sets.New("NO")
	c := f.Child("Job shop.keys").Object.(*batchv1ac.JobApplyConfiguration).Spec.Template.Spec.Containers[0]
	run := func(name string, args ...string) string {
		p := v.command(c.Env, name, args...)
		v.Expect(p.Start()).To(Succeed())
		v.Expect(p.exitCode()).To(BeZero())
		return p.output.String()
	}
	save := func(key string) {
		v.shell(v.root, `mkdir -p keys/shop.secret-key keys/shop.no && printf %s "$1" >keys/shop.secret-key/SECRET_KEY &&
			printf 1234 >keys/shop.no/NO && chmod -R a+rX keys`, key)
		v.Expect(run(c.Command[0], c.Command[1:]...)).NotTo(ContainSubstring("CANARY"))
	}
	key := strings.Repeat("CANARY", 20) + "\"$x %s\n"
	save("an earlier CANARY")
	save(key)
	v.Expect(v.report()[0]).To(Equal("2"), "the earlier key is kept")
	v.shell(v.dir, "if grep -r -e CANARY -e Q0FOQVJZ repository; then exit 1; fi")

	restored := map[string]string{}
	manifests := run("restic", "--no-lock", "--no-cache", "dump", "latest", "/data/keys.yaml")
	for _, document := range strings.Split(manifests, "---\n")[1:] {
		secret := &corev1.Secret{}
		v.Expect(yaml.UnmarshalStrict([]byte(document), secret)).To(Succeed())
		for name, value := range secret.Data {
			restored[secret.Name+"/"+name] = string(value)
		}
	}
	v.Expect(restored).To(Equal(map[string]string{"shop.secret-key/SECRET_KEY": key, "shop.no/NO": "1234"}))
}
