package chart_test

import (
	"testing"

	. "github.com/onsi/gomega"
)

// TestValues: good values are accepted; the error for a bad value names its key.
func TestValues(t *testing.T) {
	g := NewWithT(t)
	for _, values := range []string{
		`global: {anything: true}`,
		`podSecurityContext: {runAsUser: null, runAsGroup: null}`,
		`{watchNamespaces: [oncall, payments], server: {enabled: true, namespace: oncall}}`,
		`{allowOwnNamespace: true, watchNamespaces: [terdut-system], server: {enabled: true, namespace: terdut-system}}`,
		`extraArgs: [--resync=5m, --zap-log-level=debug]`,
		`{modules: {terdut: {enabled: false}, steward: {enabled: true}}, watchNamespaces: [payments]}`,
	} {
		_, err := render(t, values)
		g.Expect(err).NotTo(HaveOccurred(), values)
	}
	for values, says := range map[string]string{
		`replica: 2`:                                                    "replica",
		`replicas: two`:                                                 "/replicas",
		`image: {digest: "sha256:12"}`:                                  "/image/digest",
		`image: {pullPolicy: Sometimes}`:                                "/image/pullPolicy",
		`modules: {other: {enabled: true}}`:                             "other",
		`modules: {steward: {site: {gateway: public}}}`:                 "/modules/steward/site/gateway",
		`{modules: {tend: {enabled: true}}, watchNamespaces: [a]}`:      "remove watchNamespaces",
		`modules: {terdut: {enabled: false}}`:                           "modules.terdut.enabled",
		`watchNamespaces: ["*"]`:                                        "/watchNamespaces/0",
		`watchNamespaces: [terdut-system]`:                              "allowOwnNamespace: true",
		`extraArgs: [resync=5m]`:                                        "/extraArgs/0",
		`extraArgs: [--watch-namespaces=a]`:                             "/extraArgs/0",
		`extraEnv: [{name: A}, {name: A}]`:                              `extraEnv names "A" twice`,
		`server: {name: 1st}`:                                           "/server/name",
		`server: {sweeper: {staleAfter: 6 hours}}`:                      "/server/sweeper/staleAfter",
		`server: {database: {passwordSecretRef: {name: x}}}`:            "passwordSecretRef",
		`server: {enabled: true}`:                                       "server.enabled needs server.namespace",
		`server: {enabled: true, namespace: terdut-system}`:             "allowOwnNamespace: true",
		`{watchNamespaces: [a], server: {enabled: true, namespace: b}}`: "watchNamespaces",

		`modules: {terdut: {defaultGateway: public}}`:                          "/modules/terdut/defaultGateway",
		`server: {enabled: true, namespace: a, networking: {listener: https}}`: "set modules.terdut.defaultGateway",
	} {
		_, err := render(t, values)
		g.Expect(err).To(MatchError(ContainSubstring(says)), values)
	}
}
