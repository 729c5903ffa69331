// Package teamalert validates the custom alerts that a team writes in spec.observability.alerts. It also confines each
// alert, which means that it rewrites the PromQL expression to read only the series of the team's own namespace. It is
// the only package that imports the Prometheus parser.
//
// Start reading at [Check]. [FillNamespace] prepares the summary and the description of a valid alert, and [Hint]
// detects valid alerts that probably cannot fire.
//
// All teams share one Prometheus, which leads to the first invariant: an accepted alert must not read another
// namespace, be expensive to evaluate, or fail to load in the oldest supported Prometheus version.
//
// The second invariant is that Check must accept every rule that this or an earlier operator version has written. When
// a user makes an invalid edit to an alert, the operator keeps the alert's existing rule, but only if that rule passes
// Check again.
package teamalert

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// maxBytes limits the combined size of an alert's expression, summary and description. The limit is needed because the
// Prometheus operator has to fit a whole PrometheusRule into one ConfigMap.
const maxBytes = 4000

// reservedNames are the alert names that a team may not use: the conventional Watchdog heartbeat, and the alerts
// defined by package alerts and by the Helm chart. Alertmanager routes, silences and dead man's switches match these
// alerts by name, and would also match a team's alert with the same name.
//
// The list must not grow, because that would reject Applications that already use the name.
var reservedNames = strings.Fields(`
	Watchdog
	AddressDown AddressNeverAnswered AddressNotChecked CertificateExpires CertificateExpiresSoon ProberFollowsRedirects
	ErrorBudgetBurnsFast ErrorBudgetBurnsSlowly MetricsDown NoRequestMetrics RequestsAreSlow RequestsFail
	CrashLooping DownOnLostNode NodeLost NoReadyPod PodsDegraded ScaledToMaximum
	JobFailed JobNotStarted MigrationFailed RolledBack RolloutFailed
	DatabaseConnectionsNearlyUsed DatabaseDegraded DatabaseDown DatabaseOutOfSpace DatabaseRestarts DatabaseSharesNode
	DatabaseVolumeFull DatabaseVolumeNearlyFull NoDatabaseMetrics
	CacheDegraded CacheDown CacheHasNoMaster CacheNearlyFull
	NoQueueMetrics QueueBlocked QueueDegraded QueueDiskNearlyFull QueueDown
	VolumeBackupFailed VolumeBackupNeedsRestart VolumeBackupTooOld VolumeFull VolumeNearlyFull
	BackupStoreLost DatabaseArchivingFails DatabaseBackupTooOld DataLost NoBackupSinceFailover
	RestoreDrillFailed RestoreDrillOverdue
	TerdutOperatorDown TerdutReconcilesFail TerdutResourceNotReady TerdutServerDown TerdutWatchdog TerdutWatchFails
	AppBudget75 AppBudget90 AppBudget100 AppCostsUnknown AppExpiresSoon`)

// Alert contains the fields of a team's alert that the CRD schema cannot fully validate.
type Alert struct {
	Name, Expr, Summary, Description string
}

// Check validates an alert and returns its expression, with every selector restricted to the given namespace. If the
// alert is invalid, the error describes the first mistake, including its field and position. Checking a returned
// expression again succeeds and does not change it.
func Check(alert Alert, namespace string) (string, error) {
	if slices.Contains(reservedNames, alert.Name) {
		return "", errors.New("name: this name is reserved for one of the platform's alerts: choose another name")
	}
	expr, err := confine(alert.Expr, namespace)
	if err != nil {
		return "", fmt.Errorf("expr, %w", err)
	}
	if err = checkTemplates(alert.Summary); err != nil {
		return "", fmt.Errorf("summary, %w", err)
	}
	if err = checkTemplates(alert.Description); err != nil {
		return "", fmt.Errorf("description, %w", err)
	}
	if size := ruleSize(expr, alert, namespace); size > maxBytes {
		return "", fmt.Errorf("expr, summary and description produce an alerting rule of %d bytes, but the limit is "+
			"%d bytes: shorten them", size, maxBytes)
	}
	return expr, nil
}

// ruleSize returns the size of an alert that counts toward maxBytes. It excludes two things that the operator adds
// itself, so that they cannot push a valid rule over the limit when it is checked again. These are the "~" of a
// namespace matcher, and the bytes by which [FillNamespace] lengthens the summary and the description.
func ruleSize(expr string, alert Alert, namespace string) int {
	size := len(expr) - strings.Count(expr, namespaceLabel+`=~"`)
	growth := max(len(namespace)-len("{{$labels.namespace}}"), 0)
	for _, text := range []string{alert.Summary, alert.Description} {
		size += len(text) - growth*strings.Count(text, namespace)
	}
	return size
}
