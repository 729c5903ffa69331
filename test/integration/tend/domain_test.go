//go:build integration

package tend_test

import (
	"os"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

// TestDomain checks the chart's hostname admission policy against a sandbox namespace that the operator has annotated
// with its domain.
func TestDomain(t *testing.T) {
	w := newWorld(t, alice).start()
	const (
		route       = "apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, spec: {"
		ingress     = "apiVersion: networking.k8s.io/v1, kind: Ingress, spec: {"
		application = "apiVersion: platform.steward.sh/v1alpha1, kind: Application, spec: {team: a, owner: a@example.com, workload: {image: a, ports: [{name: http, containerPort: 80}]}, "
	)
	parse := func(text string) *unstructured.Unstructured {
		return manifest(w, w.box, "{metadata: {generateName: web-}, "+text+"}}")
	}
	admit := func(text string) error { return env.Admin.Create(t.Context(), parse(text), client.DryRunAll) }
	older := parse(application + "route: {hostnames: [shop.example.com]}")
	certified := parse(ingress + "rules: [{host: a.box.example.com}], tls: [{hosts: [old.example.com]}]")
	foreignRoute := parse(route + "hostnames: [shop.example.com]")
	foreignIngress := parse(ingress + "rules: [{host: shop.example.com}]")
	w.Create(older, certified, foreignRoute, foreignIngress)
	chart, err := os.ReadFile(testenv.Path("test", "integration", "chart", "testdata", "tend.golden.yaml"))
	w.Expect(err).NotTo(HaveOccurred())
	for document := range strings.SplitSeq(string(chart), "---\n") {
		if strings.Contains(document, "\n  name: terdut-operator-tend-hostnames\n") {
			w.Create(manifest(w, "", document))
		}
	}
	w.Change(w.class, func() { w.class.Spec.Domain = "box.example.com" })
	w.AwaitCondition(w.app, "Ready", "False ForeignHostname: HTTPRoute "+foreignRoute.GetName())
	w.Delete(foreignRoute)
	w.AwaitCondition(w.app, "Ready", "False ForeignHostname: Ingress "+foreignIngress.GetName())
	w.Delete(foreignIngress)
	w.Eventually(func() string {
		w.Expect(w.Read(w.app)).To(Succeed())
		return w.app.Status.URL
	}).Should(Equal("https://a.box.example.com"))

	for _, text := range []string{
		route, route + "hostnames: []", route + "hostnames: [a.box.example.com, inbox.example.com]", route + "hostnames: ['*.example.com']",
		ingress + "rules: [{host: shop.example.com}]", ingress + "rules: [{}]", ingress + "defaultBackend: {service: {name: a, port: {number: 80}}}",
		application + "route: {hostnames: [shop.example.com]}",
		application + "route: {hostnames: [shop.example.com], ingressClass: traefik, certificateIssuer: acme}",
		ingress + "rules: [{host: a.box.example.com}], tls: [{hosts: [a.box.example.com]}, {hosts: [shop.example.com], secretName: c}]",
		ingress + "rules: [{host: a.box.example.com}], tls: [{hosts: ['*.example.com']}]",
	} {
		w.Eventually(admit).WithArguments(text).Should(MatchError(ContainSubstring("must be within the domain box.example.com")), text)
	}
	for _, text := range []string{
		route + "hostnames: [box.example.com, '*.box.example.com']", ingress + "rules: [{host: a.box.example.com}]", application, application + "route: {hostnames: [a.box.example.com]}",
		ingress + "rules: [{host: a.box.example.com}], tls: [{hosts: ['*.box.example.com']}, {secretName: c}]",
	} {
		w.Expect(admit(text)).To(Succeed(), text)
	}
	change := func(patch string) error {
		return env.Admin.Patch(t.Context(), certified, client.RawPatch(types.MergePatchType, []byte(patch)), client.DryRunAll)
	}
	w.Expect(change(`{"spec":{"rules":[{"host":"b.box.example.com"}]}}`)).To(Succeed(), "it keeps the hosts that it has")
	w.Expect(change(`{"spec":{"tls":[{"hosts":["old.example.com","new.example.com"]}]}}`)).To(MatchError(ContainSubstring("spec.tls")))
	certify := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"route":{"ingressClass":"traefik","certificateIssuer":"acme"}}}`))
	w.Expect(env.Admin.Patch(t.Context(), older, certify, client.DryRunAll)).To(MatchError(ContainSubstring("must be within the domain")))
	w.Change(w.app, func() { w.app.Spec.Suspended = true })
	w.shows(older, "{.spec.suspended}", "true")
	w.Change(w.class, func() { w.class.Spec.Domain = "" })
	for _, text := range []string{route, ingress + "rules: [{host: a.box.example.com}]", application + "route: {hostnames: [a.box.example.com]}"} {
		w.Eventually(admit).WithArguments(text).Should(MatchError(ContainSubstring("its AppClass has no domain")), text)
	}
	w.Expect(admit(application)).To(Succeed())
	w.Change(w.app, func() { w.app.Spec.Suspended = false })
	w.shows(older, "{.spec.suspended}", "false")
	w.AwaitCondition(w.app, "Ready", "False ForeignHostname: Ingress "+certified.GetName())
}
