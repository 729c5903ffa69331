// Package alerts builds the Prometheus recording and alerting rules for an Application. Start reading at [For], which
// selects the built-in rules from a description of the Application's components ([Parts]).
//
// An urgent alert reports a problem that needs immediate action. It has the severity critical if the Application has
// the critical tier or sets spec.onCall, and the severity warning otherwise. Some failures are visible only to the
// operator. Their alerts use the expression vector(1), and the rule exists only while the failure lasts.
package alerts

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// The values of an alert's severity label.
const (
	// Critical is the severity of the alerts that Alertmanager sends to the on-call team.
	Critical = "critical"
	warning  = "warning"
)

// File is the content of a Prometheus rule file. The spec of a PrometheusRule has the same format.
type File struct {
	Groups []Group `json:"groups"`
}

// Group is a Prometheus rule group. Its rules are evaluated in order.
type Group struct {
	Name     string `json:"name"`
	Interval string `json:"interval"`
	Rules    []Rule `json:"rules"`
}

// Rule is a Prometheus recording rule or alerting rule.
type Rule struct {
	Record      string            `json:"record,omitempty"`
	Alert       string            `json:"alert,omitempty"`
	Expr        string            `json:"expr"`
	For         string            `json:"for,omitempty"`
	Labels      map[string]string `json:"labels"`
	Annotations map[string]string `json:"annotations,omitempty"`
}

// Parts describes which components of an Application need alerts, and which failures the operator has observed.
type Parts struct {
	// Each of these fields enables the alerts for one component. Requests enables the alerts on the workload's HTTP
	// metrics.
	Workload, Requests, Database, Cache, Queue, Migration bool
	// BackupSchedule is the cron schedule of the database's backups. It is empty if the database has no archive.
	BackupSchedule string
	// LacksBackups is true if the database that the Application uses should have an archive, but has none.
	LacksBackups bool
	// Route is true if a Probe checks the route from outside.
	Route bool
	// DatabaseApart is true if the database instances should run on different nodes. It is false if the spec allows
	// them to share a node.
	DatabaseApart bool
	// DatabaseIsAwaited is true while a database that nothing depends on yet is being restored from a backup.
	DatabaseIsAwaited bool
	// FullDisk is a message about the full disks that have stopped a database instance. It is empty if no disk is full.
	FullDisk string
	// FailoverGrace is how long the backup that follows a change of the database's primary may take before an alert
	// fires. It is 0 if no such backup is due.
	FailoverGrace time.Duration
	// Drill describes the restore drills, which test the database's backups. It is nil if no drills are run.
	Drill *Drill
	// Workers and Jobs list the workers and scheduled jobs by their names in the spec. Claims lists the names of the
	// PersistentVolumeClaims of the volume and the cache.
	Workers, Jobs, Claims []string
	// MayDrain lists the Deployments that serve no requests, and that start a new pod only after the old pod has
	// terminated. Waiting for the old pod does not count as an outage for them.
	MayDrain []string
	// Stopped lists the processes that are deliberately stopped. They run no pods even if KEDA raises their replica
	// count.
	Stopped []string
	// Deployments describes the sidecars and autoscalers of the workload and the workers.
	Deployments []Deployment
	// CacheCapacity is the memory usage in bytes at which the cache rejects writes. It is 0 if the cache evicts keys
	// instead.
	CacheCapacity int64
	// VolumeBackups describes the backups of the volume. It is nil if the volume is not backed up.
	VolumeBackups *VolumeBackups
	// KeyBackupFailed is true if the generated keys could not be backed up.
	KeyBackupFailed bool
	// TestAlert is the start time of a test alert that a user has requested. It is zero if there is none.
	TestAlert time.Time
	// DataLost and BackupStoreLost are true if the operator has observed that stored data or the backup store is gone.
	// Their alerts do not depend on metrics, and fire for as long as the field is true.
	DataLost, BackupStoreLost bool
	// RolloutFailed, RolledBack and MigrationFailed are states that the operator has observed. Their alerts do not
	// depend on metrics, and fire for as long as the field is true.
	RolloutFailed, RolledBack, MigrationFailed bool
	// JobsNotStarted lists the scheduled jobs that the operator has observed to be due but unable to start.
	JobsNotStarted []string
}

// isStopped reports whether a Deployment is deliberately stopped. The name may contain the $app placeholder, as in
// "$app-mail".
func (parts *Parts) isStopped(app *v1alpha1.Application, deployment string) bool {
	return len(parts.Stopped) > 0 && slices.Contains(parts.Stopped, strings.Replace(deployment, "$app", app.Name, 1))
}

// rule is a template for a [Rule]. It is a recording rule if severity is empty, and an alerting rule otherwise. Its
// expression, summary and description may contain these placeholders:
//
//   - $app, $db, $cache, $queue and $namespace: the names of the Application, its data services and its namespace.
//   - $target: the label matchers for the metrics scraped from the workload.
//   - $instances: the label matchers for the metrics of the database's pods.
//   - $self: the label matchers for the series that this Application's recording rules produce.
type rule struct {
	name, severity string
	// lasting is the rule's "for" duration: how long the expression must hold before the alert fires.
	lasting              string
	expr                 string
	summary, description string
	// needs optionally names a Deployment. The rule is omitted while that Deployment is deliberately stopped.
	needs string
	// labels are additional labels that distinguish rules with the same name.
	labels map[string]string
}

// For returns the group of built-in recording and alerting rules for an Application.
func For(app *v1alpha1.Application, effective *v1alpha1.Effective, parts Parts) Group {
	rules := make([]rule, 0, 32) // enough for most Applications
	if parts.Requests {
		rules = append(rules, requestRules(app, effective.Availability)...)
	}
	if parts.Route {
		rules = append(rules, addressRules(app)...)
	}
	if parts.Workload {
		rules = append(rules, podAlerts(app, parts)...)
	}
	for _, d := range parts.Deployments {
		rules = append(rules, d.alerts(app)...)
	}
	rules = append(rules, processAlerts(app, parts)...)
	rules = append(rules, dataAlerts(app, effective, parts)...)
	rules = append(rules, nodeAlerts(app, parts)...)
	rules = append(rules, testAlerts(app, parts.TestAlert)...)
	rules = slices.DeleteFunc(rules, func(r rule) bool { return parts.isStopped(app, r.needs) })
	return Group{Name: app.Name, Interval: "1m", Rules: expand(app, rules)}
}

func dataAlerts(app *v1alpha1.Application, effective *v1alpha1.Effective, parts Parts) (rules []rule) {
	if parts.Database && !app.Spec.Suspended {
		rules = append(rules, databaseDown(app, parts.DatabaseIsAwaited))
		rules = append(rules, databaseAlerts(app)...)
		rules = append(rules, postgresAlerts(spec.QuantityBytes(spec.DatabaseStorage(app.Spec.Database)))...)
		rules = append(rules, standbyAlerts(app, effective.DatabaseInstances, parts.DatabaseApart)...)
		rules = append(rules, fullDiskAlerts(app, parts.FullDisk)...)
		if parts.BackupSchedule != "" {
			rules = append(rules, backupAlerts(app, parts.BackupSchedule)...)
			rules = append(rules, failoverAlerts(app, parts.FailoverGrace)...)
		}
	}
	if parts.LacksBackups {
		rules = append(rules, noBackups)
	}
	if parts.KeyBackupFailed {
		rules = append(rules, keyBackupFailed)
	}
	rules = append(rules, drillAlerts(parts.Drill)...)
	if parts.Cache {
		rules = append(rules, cacheAlerts(app, parts.CacheCapacity)...)
	}
	if parts.Cache && hasFailover(app) {
		rules = append(rules, statefulSetDegraded("CacheDegraded", "cache $cache", "rfr-$cache"))
	}
	if parts.Cache && hasFailover(app) && !app.Spec.Suspended {
		rules = append(rules, cacheHasNoMaster(app))
	}
	if parts.Queue {
		rules = append(rules, queueAlerts(app)...)
	}
	return slices.Concat(rules, volumeAlerts(app, parts.Claims), volumeBackupAlerts(parts.VolumeBackups), lossAlerts(app, parts))
}

// ForRetained returns the alerting rules for a retained database, which the operator keeps after it was removed from
// the spec or its Application was deleted. The database may be hibernated, so the rules cover only problems that
// endanger its data.
//
// All of the alerts are warnings, because the on-call routing may have been deleted. The rules are no longer updated
// once the Application is gone, so their descriptions cannot state whether the database is still in use.
func ForRetained(app *v1alpha1.Application) Group {
	var rules []rule
	for _, r := range append(databaseAlerts(app), backupAlerts(app, "")...) {
		if r.name == "DatabaseVolumeNearlyFull" || r.name == "DatabaseArchivingFails" {
			r.severity = warning
			r.description = "This database was retained from Application $app, and another Application may still use " +
				"it. See " +
				describeCluster + ", and ask the platform team to repair the database."
			rules = append(rules, r)
		}
	}
	return Group{Name: app.Name, Interval: "1m", Rules: expand(app, rules)}
}

// expand converts rule templates into Prometheus rules. It replaces the placeholders with the Application's names, and
// adds the standard labels.
func expand(app *v1alpha1.Application, templates []rule) (rules []Rule) {
	database := v1alpha1.DatabaseName(app.Name)
	names := strings.NewReplacer(
		"$app", app.Name,
		"$db", database,
		"$cache", v1alpha1.CacheName(app.Name),
		"$queue", v1alpha1.QueueName(app.Name),
		"$namespace", app.Namespace,
		"$target", fmt.Sprintf("namespace=%q,job=%q", app.Namespace, app.Name),
		"$instances", fmt.Sprintf("namespace=%q,pod=~%q", app.Namespace, database+"-[0-9]+"),
		"$self", fmt.Sprintf("namespace=%q,application=%q", app.Namespace, app.Name),
	)
	// Reuse one buffer, because names.Replace would allocate a new one for each text.
	var buffer bytes.Buffer
	fill := func(text string) string {
		buffer.Reset()
		_, _ = names.WriteString(&buffer, text) // never fails
		return buffer.String()
	}
	rules = slices.Grow(rules, len(templates))
	for _, t := range templates {
		// Every rule sets the namespace label, because Alertmanager routes alerts by namespace.
		r := Rule{Expr: fill(t.expr), Labels: map[string]string{"namespace": app.Namespace, "application": app.Name}}
		maps.Copy(r.Labels, t.labels)
		if t.severity == "" {
			r.Record = t.name
		} else {
			r.Alert, r.For = t.name, t.lasting
			r.Labels["team"], r.Labels["severity"] = apply.LabelValue(app.Spec.Team), t.severity
			r.Annotations = map[string]string{"summary": fill(t.summary), "description": fill(t.description)}
		}
		rules = append(rules, r)
	}
	return rules
}

// urgent returns the severity for problems that need immediate action, such as an outage. It is critical if the
// Application has the critical tier or sets spec.onCall, and warning otherwise.
func urgent(app *v1alpha1.Application) string {
	if app.Spec.Tier == v1alpha1.TierCritical || app.Spec.OnCall != nil {
		return Critical
	}
	return warning
}
