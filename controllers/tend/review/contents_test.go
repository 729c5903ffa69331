package review

import (
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"
)

func TestWhatIsNotPromoted(t *testing.T) {
	const warning = "(not promoted: Application shop-ml, CronJob tidy, Deployment proxy)"
	w := newWorld(t)
	w.Expect(yaml.Unmarshal([]byte(`
- {kind: Application, metadata: {name: shop-ml}}
- {kind: Deployment, metadata: {name: shop, ownerReferences: [{kind: Application, name: shop, controller: true}]}}
- {kind: Deployment, metadata: {name: proxy}}
- {kind: CronJob, metadata: {name: tidy}}
- {kind: Job, metadata: {name: import}}`), &w.others)).To(Succeed())
	w.expectReconcile("InReview InReview")
	pull := w.git.Pulls[0]
	body := pull.Body
	w.Expect(body).To(MatchRegexp(`also runs:\n\n +Not promoted +Application shop-ml\n.+CronJob tidy\n.+Deployment proxy\n\n`))
	w.Expect(w.message()).To(HaveSuffix(warning))

	w.others = nil
	w.app.Generation++
	w.expectReconcile("InReview InReview")
	w.Expect(w.git.Pulls).To(ConsistOf(HaveField("Body", body)), "an open pull request stays as it is")
	w.merge(pull)
	w.app.Generation++
	w.expectReconcile("Promoted Promoted")
	w.Expect(w.message()).To(HaveSuffix(warning))
}

func TestOwnSecretIsNeededIfItHasKeys(t *testing.T) {
	w := newWorld(t)
	w.expectReconcile("InReview InReview")
	w.Expect(w.git.Pulls[0].Body).NotTo(MatchRegexp("Secret.* shop"))

	w.variables = map[string][]byte{"PAYMENT_KEY": []byte("hunter2"), "MAIL_KEY": []byte("hunter2")}
	w.requestPromotion("2")
	w.expectReconcile("InReview InReview")
	w.Expect(w.git.Pulls[1].Body).To(MatchRegexp("Secret +shop, with the variables MAIL_KEY, PAYMENT_KEY\n"))
	w.Expect(w.git.Pulls[1].Body).NotTo(ContainSubstring("hunter2"))
}
