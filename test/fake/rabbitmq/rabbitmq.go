// Package rabbitmq is a fake of the RabbitMQ cluster operator. Its pure functions return the Secret and the status that
// the real operator produces for a RabbitmqCluster.
package rabbitmq

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Status is a subset of the status of a RabbitmqCluster.
type Status struct {
	ObservedGeneration int64              `json:"observedGeneration"`
	Conditions         []metav1.Condition `json:"conditions"`
}

// Healthy returns the status of a RabbitmqCluster that is reconciled and has all replicas ready.
func Healthy(queue metav1.Object) *Status {
	since := queue.GetCreationTimestamp()
	return &Status{ObservedGeneration: queue.GetGeneration(), Conditions: []metav1.Condition{
		{Type: "AllReplicasReady", Status: metav1.ConditionTrue, Reason: "AllPodsAreReady", LastTransitionTime: since},
		{Type: "ReconcileSuccess", Status: metav1.ConditionTrue, Reason: "Success", LastTransitionTime: since},
	}}
}

// Secret returns the Secret with the credentials of a RabbitmqCluster's default user.
func Secret(queue metav1.Object) *corev1.Secret {
	host := queue.GetName() + "." + queue.GetNamespace() + ".svc"
	password := "canary-" + string(queue.GetUID())
	return &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: queue.GetNamespace(), Name: queue.GetName() + "-default-user"},
		StringData: map[string]string{
			"username": "default_user", "password": password, "host": host, "port": "5672",
			"connection_string": fmt.Sprintf("amqp://default_user:%s@%s:5672/", password, host),
		},
	}
}
