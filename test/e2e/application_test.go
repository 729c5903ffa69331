//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	eventsv1 "k8s.io/api/events/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/integration/crds"
)

const (
	applicationSample = "config/samples/application/application.yaml"
	// application and databases hold the kubectl arguments that select the Application and its CloudNativePG Cluster.
	application = "applications.platform.steward.sh payments-api -n " + payments
	databases   = "clusters.postgresql.cnpg.io payments-api-db -n " + payments
)

// stored lists the numbers whose writes the application has acknowledged.
var stored []int

// installNeighbours installs CloudNativePG and the Prometheus operator's CRDs, and then enables the steward module. In
// this order, the module watches their kinds from the moment it starts.
func installNeighbours(ctx context.Context) {
	cluster.InstallCloudNativePG(ctx)
	monitoring, err := crds.Paths("monitoring.coreos.com_*")
	Expect(err).NotTo(HaveOccurred())
	kubectl(ctx, "apply --server-side -f", strings.Join(monitoring, ","))
	upgrade(ctx, "--set", "replicas=2,modules.steward.enabled=true")
}

// applyApplication applies the README's sample Application unchanged.
func applyApplication(ctx context.Context) {
	// The namespace enforces the restricted Pod Security level, but a typical image starts as root.
	kubectl(ctx, "label namespace --overwrite", payments, "pod-security.kubernetes.io/enforce=baseline")
	kubectl(ctx, "apply --server-side -n", payments, "-f", applicationSample)
	serves(ctx)
	Expect(kubectl(ctx, "get", databases, "-o jsonpath={.status.readyInstances}")).To(Equal("3"))
}

// serves waits until the Application is Ready, accepts a new write, and still returns all numbers written earlier.
func serves(ctx context.Context) {
	GinkgoHelper()
	Eventually(ctx, func(g Gomega) {
		_, err := tryKubectl(ctx, "wait", application, "--for=condition=Ready --timeout=30s")
		g.Expect(err).NotTo(HaveOccurred())
	}).Should(Succeed())
	Eventually(ctx, store).Should(BeTrue())
	Eventually(ctx, readNumbers).WithArguments(payments).Should(ContainElements(stored))
}

// readNumbers returns the numbers stored by the payments application in the given namespace.
func readNumbers(namespace string) (numbers []int, err error) {
	response, err := inside.Get("http://payments-api." + namespace + ".svc:8080/payments")
	if err != nil {
		return nil, err
	}
	err = json.NewDecoder(response.Body).Decode(&numbers)
	return numbers, errors.Join(err, response.Body.Close())
}

// store writes the next number through the application and reports whether the write was acknowledged.
func store() bool {
	number := len(stored) + 1
	if status, err := post(payments, number); err != nil || status != http.StatusOK {
		return false
	}
	stored = append(stored, number)
	return true
}

func post(namespace string, id any) (status int, err error) {
	response, err := inside.Post(fmt.Sprintf("http://payments-api.%s.svc:8080/payments?id=%v", namespace, id), "", nil)
	if err != nil {
		return 0, err
	}
	return response.StatusCode, response.Body.Close()
}

// killPrimary force-deletes the database's primary pod during writes, and expects another instance to take over.
func killPrimary(ctx context.Context) {
	primary := kubectl(ctx, "get", databases, "-o jsonpath={.status.currentPrimary}")
	Eventually(ctx, func() int { store(); return len(stored) }).WithPolling(0).Should(BeNumerically(">", 100))
	kubectl(ctx, "delete pod --force -n", payments, primary)
	Eventually(ctx, func() string {
		store()
		return kubectl(ctx, "get", databases, "-o jsonpath={.status.currentPrimary}")
	}).ShouldNot(Equal(primary))
	serves(ctx)
	// The Application is Ready, though degraded, before the old primary has returned as a standby.
	Eventually(ctx, func() string {
		return kubectl(ctx, "get", databases, "-o jsonpath={.status.readyInstances},{.status.phase}")
	}).Should(Equal("3,Cluster in healthy state"))
	Eventually(ctx, func() string { return kubectl(ctx, "get", application, "-o jsonpath={.status.phase}") }).Should(Equal("Ready"))
}

// rest checks that this operator and CloudNativePG do not keep overwriting each other's changes in a steady state.
func rest(ctx context.Context) {
	generations := "get deployments,clusters.postgresql.cnpg.io -o jsonpath={range.items[*]}{.metadata.generation},{end} -n " + payments
	before := kubectl(ctx, generations)
	kubectl(ctx, "delete pods -l app.kubernetes.io/name=terdut-operator-steward -n", system)
	kubectl(ctx, "annotate --overwrite", application, "platform.steward.sh/reconcile=now")
	kubectl(ctx, "wait", application, "--for=jsonpath={.status.reconciled}=now --timeout=3m")
	version := func() string { return kubectl(ctx, "get", application, "-o jsonpath={.metadata.resourceVersion}") }
	Consistently(ctx, version).WithTimeout(20 * time.Second).Should(Equal(version()))
	Expect(kubectl(ctx, generations)).To(Equal(before))
	Expect(reported(ctx)).To(BeEmpty())
}

// reported returns the messages of the drift Events for payments-api.
func reported(ctx context.Context) []string {
	events := &eventsv1.EventList{}
	Expect(cluster.Client.List(ctx, events, client.InNamespace(payments))).To(Succeed())
	var notes []string
	for _, event := range events.Items {
		if strings.Contains(event.Reason, "Drift") && event.Regarding.Name == "payments-api" {
			notes = append(notes, event.Note)
		}
	}
	return notes
}

func changeByHand(ctx context.Context) {
	image := func() string {
		return kubectl(ctx, "get deployment payments-api -o jsonpath={.spec.template.spec.containers[0].image} -n", payments)
	}
	before := image()
	kubectl(ctx, "set image deployment/payments-api payments-api=example.com/wrong:1 -n", payments)
	Eventually(ctx, image).Should(Equal(before))
	Eventually(ctx, reported).WithArguments(ctx).Should(ConsistOf(ContainSubstring("image")))
	serves(ctx)
}

// removeDatabase removes spec.database and then reapplies the manifest. The same database must be retained and reused.
func removeDatabase(ctx context.Context) {
	identity := "get " + databases + " -o jsonpath={.metadata.uid}{.metadata.deletionTimestamp}"
	before := kubectl(ctx, identity)
	kubectl(ctx, "patch", application, `--type=json -p [{"op":"remove","path":"/spec/database"}]`)
	Eventually(ctx, func() string {
		return kubectl(ctx, "get", application, "-o jsonpath={.status.retained}")
	}).Should(ContainSubstring("payments-api-db"))
	kubectl(ctx, "apply --server-side --force-conflicts -n", payments, "-f", applicationSample)
	serves(ctx)
	Expect(kubectl(ctx, identity)).To(Equal(before))
}
