// Package monitoring connects an Application to Prometheus and Alertmanager. [Render] returns the monitors that scrape
// the Application's pods, the Probe that checks its route from outside, and the PrometheusRules with its alerts.
// [RenderOnCall] returns the objects that send critical alerts to the on-call team.
//
// The operator's built-in alerts are defined in package alerts. The custom alerts that a team writes in the spec are
// validated by package teamalert.
package monitoring

// +kubebuilder:rbac:groups=monitoring.coreos.com,resources=servicemonitors;podmonitors;probes,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=monitoring.coreos.com,resources=prometheusrules;alertmanagerconfigs,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=terdut.ryuvia.com,resources=terdutalertsources,verbs=get;list;watch;create;patch;delete
