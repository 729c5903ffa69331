package faults

import (
	"errors"
	"net/http"
	"time"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

// servers install a TerdutServer, and change what it consists of.
func servers() []scenario {
	outside := steps{serve(everything), together(apply(namespaces), apply(somebodysDeployment, "terdut")), bootstrapped}
	external := together(apply(authority, aCertificate), apply(externalServer))
	labelled := steps{serve(everything), together(apply(namespaces), apply(bare, withoutPassword, `podLabels: {ours: "1"}`))}
	return []scenario{
		{name: "install", steps: installed(everything, "Auto")},
		{name: "install-today", steps: installed(today, "Auto")},
		{name: "install-external", before: outside, steps: steps{
			external, says(theServer, "Bootstrapped", "False SecretNotFound"), handOver, ready(theServer), remove(theServer), absent(theServer),
		}, orphans: true, found: []string{"old-cache @ K8S patch TerdutServer platform/terdut #2"}},
		{name: "external-moves", before: outside.and(together(handOver, external), team("platform"), ready(theServer, ourTeam)), steps: steps{
			apply(authority, anotherCertificate),
			patch(theServer, "spec: {external: {url: 'https://terdut.platform.svc:8443/behind'}}"),
			patch(theServer, "spec: {external: {url: 'https://terdut.platform.svc:8443'}}"), ready(theServer, ourTeam),
		}, orphans: true},
		{name: "arrives-last-first", before: installed(everything, "OperatorOnly").and(apply(aSource, "platform", "payments")), steps: steps{
			team("platform"), ready(theServer, ourTeam, ourSource),
		}},
		{name: "upgrade", before: installed(everything, "OperatorOnly"), steps: steps{patch(theServer, "spec: {image: {tag: v0.12.0}}")}},
		{name: "children-deleted", before: installed(everything, "Scoped").and(team("payments")), steps: steps{
			remove("Deployment platform/terdut", "Service platform/terdut"), ready(theServer, theirTeam),
		}},
		{name: "service-of-others", before: steps{serve(everything), together(apply(namespaces), apply(somebodysService), apply(bare, withoutPassword, ""))}, steps: steps{
			says(theServer, "Stalled", "True "+v1alpha1.ReasonNameConflict), remove("Service platform/terdut"), ready(theServer),
		}},
		{name: "fields-of-others", before: labelled, steps: steps{
			together(
				patch("Deployment platform/terdut", "spec: {strategy: {type: RollingUpdate}, template: {metadata: {annotations: {theirs: '1'}}}}"),
				patch("Service platform/terdut", "metadata: {labels: {theirs: '1', app.kubernetes.io/instance: else}}"),
			), ready(theServer),
		}},
		{name: "field-held-by-others", before: labelled.and(patch("Deployment platform/terdut", "spec: {template: {metadata: {labels: {ours: '1'}}}}")), steps: steps{
			apply(bare, withoutPassword, ""), ready(theServer),
		}},
	}
}

// databases change the database of a TerdutServer that runs, or install one with a PostgreSQL cluster of Zalando's operator.
func databases() []scenario {
	const password, cluster = withoutPassword + ", passwordSecretRef: {name: db, key: password}", "postgresClusterRef: {name: acid-oncall}"
	database := func(value string) step { return apply(aSecret, "db", "password: '"+value+"'") }
	clusterSecret := apply(aSecret, "terdut-owner.acid-oncall.credentials.postgresql.acid.zalan.do", "password: 'zalando-/@p#ss-canary'")
	running := patch("postgresql platform/acid-oncall", "status: {PostgresClusterStatus: Running}")
	install := steps{serve(everything), together(apply(namespaces), database("p@ss/w?rd#1-canary"), apply(bare, password, ""))}
	return []scenario{
		{name: "install-zalando", before: steps{serve(everything), apply(namespaces)}, steps: steps{
			together(apply(bare, cluster, ""), apply(zalando)), says(theServer, "DatabaseReady", "False ClusterNotReady"),
			running, says(theServer, "DatabaseReady", "False SecretNotFound"), clusterSecret, ready(theServer),
		}},
		{name: "rotate-database", before: install, steps: steps{database("another-@/p#ss-canary"), ready(theServer)}},
		{name: "database-secret-away", before: install, steps: steps{
			remove("Secret platform/db"), says(theServer, "DatabaseReady", "False SecretNotFound"), database("p@ss/w?rd#1-canary"), ready(theServer),
		}},
		{name: "database-moves", before: install.and(together(apply(zalando), running)), steps: steps{
			apply(bare, cluster, ""), clusterSecret, ready(theServer), apply(bare, password, ""), ready(theServer),
		}},
		{name: "database-cluster-away", before: steps{serve(everything), together(apply(namespaces), apply(zalando), running, clusterSecret), apply(bare, cluster, "")}, steps: steps{
			remove("postgresql platform/acid-oncall"), says(theServer, "DatabaseReady", "False ClusterNotReady"),
			together(apply(zalando), running), ready(theServer),
		}},
	}
}

// bootstraps are the ways to the operator's key.
func bootstraps() (out []scenario) {
	plain, withKey := apply(bare, withoutPassword, ""), apply(bare, withoutPassword, "bootstrap: {adminKeySecretRef: {name: admin, key: key}}")
	asleep, awake := patch(theServer, "spec: {replicas: 0}"), patch(theServer, "spec: {replicas: 1}")
	for i, o := range []refserver.Options{everything, today, oldest} {
		version := []string{"", "-today", "-oldest"}[i]
		out = append(out, scenario{
			name: "bootstrapped-before" + version, before: steps{serve(o), apply(namespaces), bootstrapped, plain},
			steps: steps{needsKey, together(handOver, withKey), ready(theServer)},
		}, scenario{
			name: "bootstrap-race" + version, before: steps{serve(o), apply(namespaces), together(plain, asleep)},
			steps: steps{together(raced, awake), needsKey, together(handOver, withKey), ready(theServer)},
			found: []string{"frozen-children @ K8S apply Deployment platform/terdut #1"},
		})
	}
	return append(out,
		scenario{name: "database-emptied", before: installed(everything, "Scoped").and(team("platform")), steps: steps{serve(everything), ready(theServer, ourTeam)}},
		scenario{name: "database-emptied-today", before: installed(today, "OperatorOnly").and(team("platform")), steps: steps{serve(today), ready(theServer, ourTeam)}},
		scenario{name: "given-key-replaced", before: steps{serve(oldest), apply(namespaces), bootstrapped, together(handOver, withKey), ready(theServer)}, steps: steps{
			revokeAll, says(theServer, "Bootstrapped", "False "+v1alpha1.ReasonKeyRejected), handOver, ready(theServer),
		}},
	)
}

// keys are replaced or lost.
func keys() []scenario {
	none, scoped, mirrored := installed(everything, "OperatorOnly"), installed(everything, "Scoped"), installed(everything, "Mirrored").and(team("payments"))
	rotate := func(object, token string) step { return annotate(object, v1alpha1.AnnotationRotate, token) }
	return []scenario{
		{name: "rotate-source", before: none.and(chain("platform"), copyKey(webhook)), steps: steps{together(rotate(ourSource, "1"), wait, copiedKeyWorks(true))},
			found: []string{"409 @ K8S apply Secret platform/alerts-terdut-webhook #1"}},
		{name: "rotate-source-twice", before: none.and(chain("platform")), steps: steps{together(rotate(ourSource, "1"), wait, rotate(ourSource, "2")), ready(ourSource)}},
		{name: "rotate-server", before: none, steps: steps{rotate(theServer, "1")}},
		{name: "rotate-server-today", before: installed(today, "OperatorOnly"), steps: steps{rotate(theServer, "1"), ready(theServer)}},
		{name: "rotate-server-twice", before: none, steps: steps{together(rotate(theServer, "1"), wait, rotate(theServer, "2")), ready(theServer)}, found: []string{"old-cache @ K8S apply Secret platform/terdut-operator-credentials #3"}},
		{name: "rotate-server-mirrored", before: mirrored, steps: steps{rotate(theServer, "1"), ready(theServer, theirTeam)}},
		{name: "rotate-server-by-age", before: none.and(later(48 * time.Hour)), steps: steps{
			patch(theServer, "spec: {credentials: {rotateAfter: 24h}}"), patch(theServer, "spec: {credentials: {rotateAfter: null}}"),
		}},
		{name: "server-key-lost", before: scoped.and(team("payments")), steps: steps{remove(credentials), ready(theServer, theirTeam)}},
		{name: "team-key-lost", before: scoped.and(team("payments")), steps: steps{remove(teamKey), ready(theirTeam)}},
		{name: "mirror-lost", before: mirrored, steps: steps{remove(mirror), ready(theirTeam)}},
		{name: "webhook-lost", before: scoped.and(chain("platform")), steps: steps{remove(webhook), ready(ourSource)}},
	}
}

// needsKey accepts all reasons for a missing key: a bootstrap by others looks like one of ours whose response was lost.
var needsKey = says(theServer, "Bootstrapped", "False "+v1alpha1.ReasonAlreadyBootstrapped, "False "+v1alpha1.ReasonBootstrapKeyLost, "False "+v1alpha1.ReasonKeyRejected)

// bootstrapped bootstraps the server before the operator does, and raced at the moment of its request.
var (
	bootstrapped = onServer(bootstrap)
	raced        = onServer(func(s *refserver.Server) error {
		s.SetFault(func(_ *http.Request, route string) refserver.Fault {
			if route != "POST /api/bootstrap" || len(s.Users()) > 0 {
				return nil
			}
			return func(w http.ResponseWriter, req *http.Request, next http.Handler) {
				must(bootstrap(s))
				next.ServeHTTP(w, req)
			}
		})
		return nil
	})
)

func bootstrap(s *refserver.Server) error {
	_, err := s.Admin().CreateUser(ctx, "somebody", "somebody@example.com")
	return err
}

// handOver puts a new key of that user into the Secret admin.
var handOver = does(func(r *run) error {
	s := r.servers["platform/terdut"]
	for _, u := range s.Users() {
		if u.Username == "somebody" {
			key, err := s.Admin().CreateAPIKey(ctx, u.ID, terdutapi.CreateKeyRequest{Name: "for the operator"})
			must(err)
			return apply(aSecret, "admin", "key: "+key.Key).do(r)
		}
	}
	return errors.New("nobody has bootstrapped the server")
})

// revokeAll revokes every key on the server.
var revokeAll = onServer(func(s *refserver.Server) error {
	for _, k := range s.LiveKeys() {
		must(s.Admin().DeleteAPIKey(ctx, k.UserID, k.ID))
	}
	return nil
})

const (
	// bare is a TerdutServer with a database, and what a scenario adds.
	bare = `
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata: {name: terdut, namespace: platform}
spec:
  credentials: {mode: OperatorOnly}
  database: {%s}
  %s`

	aSecret = `
apiVersion: v1
kind: Secret
metadata: {name: %s, namespace: platform}
stringData: {%s}`

	zalando = `
apiVersion: acid.zalan.do/v1
kind: postgresql
metadata: {name: acid-oncall, namespace: platform}
spec:
  users: {terdut_owner: []}
  databases: {terdut: terdut_owner}`

	somebodysService = `
apiVersion: v1
kind: Service
metadata: {name: terdut, namespace: platform}
spec: {selector: {app: else}, ports: [{name: web, port: 80, targetPort: 8080}]}`

	somebodysDeployment = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: %s, namespace: platform}
spec:
  replicas: 1
  selector: {matchLabels: {app: somebodys}}
  template:
    metadata: {labels: {app: somebodys}}
    spec: {containers: [{name: server, image: "example.com/server:1"}]}`

	externalServer = `
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata: {name: terdut, namespace: platform}
spec:
  external:
    url: https://terdut.platform.svc:8443
    caSecretRef: {name: authority}
    adminKeySecretRef: {name: admin, key: key}`

	authority = `
apiVersion: v1
kind: Secret
metadata: {name: authority, namespace: platform}
data: {ca.crt: %s}`

	// Two certificate authorities that sign nothing.
	aCertificate       = "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSDhNSUd2b0FNQ0FRSUNBUUV3QlFZREsyVndNQTB4Q3pBSkJnTlZCQU1UQW1OaE1DQVhEVGN3TURFd01UQXcKTURBd01Gb1lEekl4TWpZd01UQXhNREF3TURBd1dqQU5NUXN3Q1FZRFZRUURFd0pqWVRBcU1BVUdBeXRsY0FNaApBSWVvUnRzNHd5TUdVdU1zdWlQeTBrTXZFT3I3MlBDRzJOSlhkOFF5SVB1Zm96SXdNREFQQmdOVkhSTUJBZjhFCkJUQURBUUgvTUIwR0ExVWREZ1FXQkJSMW1VZkdSSmxHY1F0YVg1K1grUmVQbWthU1dUQUZCZ01yWlhBRFFRQ0UKUkNOcUY4cmJiWjZzNGRwQklmMFkrK2tSODlXWDFxd3BWb1E5OWlYaHFkZkRZWXJzK004YWNOeVp2NCtFU0s3Kwp2MURwV3BoSi8wdzNzYkV6S0dZTQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg=="
	anotherCertificate = "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSDhNSUd2b0FNQ0FRSUNBUUl3QlFZREsyVndNQTB4Q3pBSkJnTlZCQU1UQW1OaE1DQVhEVGN3TURFd01UQXcKTURBd01Gb1lEekl4TWpZd01UQXhNREF3TURBd1dqQU5NUXN3Q1FZRFZRUURFd0pqWVRBcU1BVUdBeXRsY0FNaApBQjlZbDk2NVpENDROeTd5bC9hZnNXNklPYTVwbkdJZDI4V1AySXNaTjltZ296SXdNREFQQmdOVkhSTUJBZjhFCkJUQURBUUgvTUIwR0ExVWREZ1FXQkJReHMrWE0wN0syVE9pWGZoS1hmb3FSSTBocFZUQUZCZ01yWlhBRFFRQUoKekJOaS9YME54NGZoMDlEYjVud29aZkNnZHc5TWhMdDBuM3RpRGNxVEVlOGx0dGdKWHBPTXNpeE5Vczd1aXAzKwpTRTNzZlZQeEtLK3B4M3J2SVA0TQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg=="
)
