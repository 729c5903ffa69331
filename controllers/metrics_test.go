package controllers_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	tend "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/optional"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/application"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/staging"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/app"
)

// TestMetrics pins the metric names and labels, because the chart's alerts and users' dashboards depend on them.
func TestMetrics(t *testing.T) {
	at := metav1.Unix(1000, 0)
	ready := []metav1.Condition{{Type: "Ready", Status: metav1.ConditionFalse, Reason: "Invalid", LastTransitionTime: at}}
	team := &v1alpha1.TerdutTeam{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "payments"}}
	team.Status.Conditions = ready
	service := &steward.Application{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "web"}, Spec: steward.ApplicationSpec{Team: "payments", Tier: steward.TierCritical}}
	service.Status.Phase = "Ready"
	idea := &tend.App{ObjectMeta: metav1.ObjectMeta{Name: "bot"}, Spec: tend.AppSpec{ClassRef: tend.Ref{Name: "sandbox"}, RequestedBy: "alice", Expiry: &at}}
	idea.Status = tend.AppStatus{State: tend.StateSandbox, CostStatus: &tend.CostStatus{State: tend.CostNormal, Spent: "30.00", Limit: "120"}}

	database := live.NewObject(kinds.Cluster)
	database.SetNamespace("shop")
	database.SetName("web-db")
	database.SetAnnotations(map[string]string{"terdut.ryuvia.com/image-state": "Halted"})

	c := fake.NewClientBuilder().WithScheme(controllers.Scheme()).WithObjects(team, service, idea, database).Build()
	mapper := meta.NewDefaultRESTMapper(nil)
	mapper.Add(kinds.Cluster.GroupVersionKind, meta.RESTScopeNamespace)
	reader := &live.Reader{Cached: c, Watches: optional.NewWatches(mapper, func(context.Context, *kinds.Kind) error { return nil })}
	if _, err := reader.Watches.Ensure(t.Context(), kinds.Cluster); err != nil {
		t.Fatal(err)
	}
	registry := prometheus.NewRegistry()
	registry.MustRegister(&application.Metrics{Client: c}, &app.Metrics{Client: c}, &staging.Reconciler{Reader: reader},
		&status.Metrics{Client: c, Kinds: map[string]client.ObjectList{"TerdutTeam": &v1alpha1.TerdutTeamList{}, "App": &tend.AppList{}}})
	families, err := registry.Gather()
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, family := range families {
		for _, metric := range family.GetMetric() {
			var labels []string
			for _, label := range metric.GetLabel() {
				labels = append(labels, label.GetName()+"="+label.GetValue())
			}
			got = append(got, fmt.Sprintf("%s{%s} %v", family.GetName(), strings.Join(labels, ","), metric.GetGauge().GetValue()))
		}
	}
	want := []string{
		"steward_application_info{name=web,namespace=shop,phase=Ready,team=payments,tier=critical} 1",
		"steward_database_image_state{name=web-db,namespace=shop,state=Halted} 1",
		"tend_app_budget_ratio{name=bot,owner=alice} 0.25",
		"tend_app_expiry_timestamp_seconds{name=bot,owner=alice} 1000",
		"tend_app_info{class=sandbox,cost=normal,name=bot,owner=alice,state=Sandbox} 1",
		"terdut_operator_condition_timestamp_seconds{condition=Ready,kind=TerdutTeam,name=payments,namespace=shop,reason=Invalid,status=False} 1000",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}
