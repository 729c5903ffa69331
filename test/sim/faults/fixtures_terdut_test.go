package faults

import (
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

// These options configure three versions of terdut-server. fullServer implements the whole OpenAPI document.
// currentServer matches the current release, which has no service accounts. oldestServer has no optional capabilities.
var (
	fullServer    = refserver.Options{}
	currentServer = refserver.Options{Capabilities: &refserver.Capabilities{Me: true, CreatedAt: true}}
	oldestServer  = refserver.Options{Capabilities: &refserver.Capabilities{}}
)

// These constants name the objects that the manifests create. The platform objects are in the same namespace as the
// TerdutServer, and the tenant objects are in the payments namespace.
const (
	terdutServer   = "TerdutServer platform/terdut"
	platformTeam   = "TerdutTeam platform/payments"
	platformRule   = "TerdutEscalationRule platform/policy"
	platformSwitch = "TerdutDeadmanSwitch platform/watchdog"
	platformSource = "TerdutAlertSource platform/alerts"

	tenantTeam   = "TerdutTeam payments/payments"
	tenantRule   = "TerdutEscalationRule payments/policy"
	tenantSwitch = "TerdutDeadmanSwitch payments/watchdog"
	tenantSource = "TerdutAlertSource payments/alerts"

	operatorKeySecret     = "Secret platform/terdut-operator-credentials"
	teamKeySecret         = "Secret payments/payments-terdut-key"
	mirroredKeySecret     = "Secret payments/terdut.platform-terdut-credentials"
	platformWebhookSecret = "Secret platform/alerts-terdut-webhook"
)

const (
	tenantOrdersTeam    = "TerdutTeam payments/orders"
	tenantRenamedTeam   = "TerdutTeam payments/renamed"
	tenantWebhookSecret = "Secret payments/alerts-terdut-webhook"

	nobodyToPage = "True " + v1alpha1.ReasonNobodyToPage
	serverIsDown = "True " + v1alpha1.ReasonServerDown
)

var (
	platformResources = []string{platformTeam, platformSource, platformSwitch, platformRule}
	tenantChildren    = []string{tenantSource, tenantSwitch, tenantRule}
	tenantResources   = append([]string{tenantTeam}, tenantChildren...)
	serverAndTenant   = append([]string{terdutServer}, tenantResources...)
)

const (
	namespacesYAML = `
apiVersion: v1
kind: Namespace
metadata: {name: platform}
---
apiVersion: v1
kind: Namespace
metadata: {name: payments, labels: {terdut.ryuvia.com/allowed: "true"}}`

	serverYAML = `
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata: {name: terdut, namespace: platform}
spec:
  database: {` + dsnWithoutPassword + `}
  credentials: {mode: %s}
  notify: {ntfyURL: "https://ntfy.example.com", fallbackTopic: oncall}
  allowedTeams:
    namespaces:
      from: Selector
      selector: {matchLabels: {terdut.ryuvia.com/allowed: "true"}}`

	// dsnWithoutPassword configures a database without a password, because hashing a password would take most of a
	// run's time.
	dsnWithoutPassword = `dsn: "postgres://terdut@db:5432/terdut"`

	teamYAML = `
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutTeam
metadata: {name: %[2]s, namespace: %[1]s}
spec:
  displayName: %[3]s
  serverRef: {name: terdut, namespace: platform}
  oidc: {memberGroup: %[2]s, ownerGroup: leads}
  deletionPolicy: Delete`

	ruleYAML = `
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutEscalationRule
metadata: {name: %[2]s, namespace: %[1]s}
spec:
  teamRef: {name: payments}
  repeatCount: 2
  deletionPolicy: Delete
  levels:
  - timeout: %[3]s
    targets: [{kind: oncall}, {kind: user, username: terdut-operator}]`

	switchYAML = `
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutDeadmanSwitch
metadata: {name: watchdog, namespace: %[1]s}
spec: {teamRef: {name: %[2]s}, name: watchdog, matcher: alertname=Watchdog, timeout: 15m, severity: critical}`

	sourceYAML = `
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutAlertSource
metadata: {name: alerts, namespace: %[1]s}
spec: {teamRef: {name: %[2]s}, kind: alertmanager, name: alerts}`
)

const (
	// minimalServerYAML is a TerdutServer manifest. Its format arguments are the database settings and any additional
	// spec fields.
	minimalServerYAML = `
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata: {name: terdut, namespace: platform}
spec:
  credentials: {mode: OperatorOnly}
  database: {%s}
  %s`

	secretYAML = `
apiVersion: v1
kind: Secret
metadata: {name: %s, namespace: platform}
stringData: {%s}`

	zalandoClusterYAML = `
apiVersion: acid.zalan.do/v1
kind: postgresql
metadata: {name: acid-oncall, namespace: platform}
spec:
  users: {terdut_owner: []}
  databases: {terdut: terdut_owner}`

	foreignServiceYAML = `
apiVersion: v1
kind: Service
metadata: {name: terdut, namespace: platform}
spec: {selector: {app: else}, ports: [{name: web, port: 80, targetPort: 8080}]}`

	foreignDeploymentYAML = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: %s, namespace: platform}
spec:
  replicas: 1
  selector: {matchLabels: {app: somebodys}}
  template:
    metadata: {labels: {app: somebodys}}
    spec: {containers: [{name: server, image: "example.com/server:1"}]}`

	externalServerYAML = `
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata: {name: terdut, namespace: platform}
spec:
  external:
    url: https://terdut.platform.svc:8443
    caSecretRef: {name: authority}
    adminKeySecretRef: {name: admin, key: key}`

	caSecretYAML = `
apiVersion: v1
kind: Secret
metadata: {name: authority, namespace: platform}
data: {ca.crt: %s}`

	// These are two base64-encoded CA certificates. Neither has signed a server certificate.
	caCertificate      = "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSDhNSUd2b0FNQ0FRSUNBUUV3QlFZREsyVndNQTB4Q3pBSkJnTlZCQU1UQW1OaE1DQVhEVGN3TURFd01UQXcKTURBd01Gb1lEekl4TWpZd01UQXhNREF3TURBd1dqQU5NUXN3Q1FZRFZRUURFd0pqWVRBcU1BVUdBeXRsY0FNaApBSWVvUnRzNHd5TUdVdU1zdWlQeTBrTXZFT3I3MlBDRzJOSlhkOFF5SVB1Zm96SXdNREFQQmdOVkhSTUJBZjhFCkJUQURBUUgvTUIwR0ExVWREZ1FXQkJSMW1VZkdSSmxHY1F0YVg1K1grUmVQbWthU1dUQUZCZ01yWlhBRFFRQ0UKUkNOcUY4cmJiWjZzNGRwQklmMFkrK2tSODlXWDFxd3BWb1E5OWlYaHFkZkRZWXJzK004YWNOeVp2NCtFU0s3Kwp2MURwV3BoSi8wdzNzYkV6S0dZTQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg=="
	otherCACertificate = "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSDhNSUd2b0FNQ0FRSUNBUUl3QlFZREsyVndNQTB4Q3pBSkJnTlZCQU1UQW1OaE1DQVhEVGN3TURFd01UQXcKTURBd01Gb1lEekl4TWpZd01UQXhNREF3TURBd1dqQU5NUXN3Q1FZRFZRUURFd0pqWVRBcU1BVUdBeXRsY0FNaApBQjlZbDk2NVpENDROeTd5bC9hZnNXNklPYTVwbkdJZDI4V1AySXNaTjltZ296SXdNREFQQmdOVkhSTUJBZjhFCkJUQURBUUgvTUIwR0ExVWREZ1FXQkJReHMrWE0wN0syVE9pWGZoS1hmb3FSSTBocFZUQUZCZ01yWlhBRFFRQUoKekJOaS9YME54NGZoMDlEYjVud29aZkNnZHc5TWhMdDBuM3RpRGNxVEVlOGx0dGdKWHBPTXNpeE5Vczd1aXAzKwpTRTNzZlZQeEtLK3B4M3J2SVA0TQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg=="
)
