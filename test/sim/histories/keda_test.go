package histories

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// kedaPollInterval is shorter than terminationTime, so KEDA starts the next pod before the last one has ended.
const kedaPollInterval = 2 * time.Second

// createScaledObject gives a Deployment a ScaledObject whose trigger is always active, with the autoscaler that KEDA creates.
func (r *run) createScaledObject(args []string) {
	name := args[0]
	target := map[string]any{"apiVersion": "apps/v1", "kind": "Deployment", "name": name}
	scaledObject := object("keda.sh/v1alpha1", "ScaledObject", r.id("", name))
	scaledObject.Object["spec"] = map[string]any{"scaleTargetRef": target}
	r.create(scaledObject)
	autoscaler := object("autoscaling/v2", "HorizontalPodAutoscaler", r.id("", "keda-hpa-"+name))
	autoscaler.SetOwnerReferences([]metav1.OwnerReference{*metav1.NewControllerRef(scaledObject, scaledObject.GroupVersionKind())})
	autoscaler.Object["spec"] = map[string]any{"scaleTargetRef": target, "minReplicas": int64(1), "maxReplicas": int64(1)}
	r.create(autoscaler)
}

// syncScaledObject scales a Deployment up from zero at the next poll.
func (c *cluster) syncScaledObject(o *unstructured.Unstructured) {
	target := c.find("Deployment " + field[string](o, "spec", "scaleTargetRef", "name"))
	if target != nil && isStopped(target) && c.noticed(kedaPollInterval, "keda", target.GetName(), target.GetGeneration()) {
		c.update(target, int64(1), "spec", "replicas")
	}
}

// running returns the Deployment and the database of each pod of a Deployment that runs.
func (s story) running() (pods []string) {
	for _, p := range s.cluster.pods {
		if p.set != nil && p.runs() {
			pods = append(pods, p.owner.Name+" on "+databaseSecret(p.spec))
		}
	}
	return pods
}

// tellBesideKEDA is tell for an Application whose workload and worker each have a ScaledObject that nobody pauses.
func tellBesideKEDA(t *testing.T, test func(story)) {
	t.Helper()
	tell(t, func(s story) {
		s.then("create", "database: {}", "tier: development", "workers: [{name: mail}]", "migration: {args: [migrate]}")
		s.then("keda", "shop")
		s.then("keda", "shop-mail")
		s.Expect(s.running()).To(ConsistOf("shop on shop-db-app", "shop-mail on shop-db-app"))
		test(s)
	})
}

func TestSwitchEndsBesideKEDA(t *testing.T) {
	for crashAt := range 24 {
		tellBesideKEDA(t, func(s story) {
			s.crashIn = crashAt
			s.then("edit", toOwn)
			s.Expect(s.running()).To(ConsistOf("shop on own", "shop-mail on own"), "with a crash at write %d", crashAt)
			s.Expect(s.isReady()).To(BeTrue())
		})
	}
}

func TestSuspensionHoldsBesideKEDA(t *testing.T) {
	tellBesideKEDA(t, func(s story) {
		s.then("edit", "suspended: true")
		s.Expect(s.running()).To(BeEmpty())
		s.Expect(s.app().Status.Phase).To(Equal("Suspended"))

		s.then("edit", "suspended: false")
		s.Expect(s.running()).To(ConsistOf("shop on shop-db-app", "shop-mail on shop-db-app"))
		s.Expect(s.isReady()).To(BeTrue())
	})
}

func TestKEDAStartsNoStoppedWriterOnTheOldDatabase(t *testing.T) {
	tellBesideKEDA(t, func(s story) {
		s.then("edit", "suspended: true")
		s.then("edit", toOwn, "suspended: false", "workload.image: "+repository+"2"+migrationHangs)
		s.Expect(s.running()).To(BeEmpty())

		s.then("edit", "workload.image: "+repository+"3")
		s.then("reconcile")
		s.pass(2 * time.Hour)
		s.Expect(s.running()).To(ConsistOf("shop on own", "shop-mail on own"))
	})
}
