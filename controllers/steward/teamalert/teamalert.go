// Package teamalert checks an alert that a team has written, confines it to the team's namespace, and detects alerts
// that cannot fire. It is the only package that imports the parser of Prometheus.
//
// An invalid edit keeps the existing rule, which is checked again. Check must therefore accept every rule that this or
// an earlier version has written.
package teamalert

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// maxBytes limits the texts of a checked alert. The Prometheus operator has to fit a whole PrometheusRule into a ConfigMap.
const maxBytes = 4000

// reservedNames are the usual heartbeat, and the alerts of package alerts and of the chart. Routes, silences and dead man's
// switches match them by name.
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

// Alert has the texts of an alert that no schema can check.
type Alert struct {
	Name, Expr, Summary, Description string
}

// Check returns the expression of an alert with each selector confined to a namespace, or else the first mistake, with its
// field and position. A returned expression passes a second check unchanged.
func Check(alert Alert, namespace string) (string, error) {
	if slices.Contains(reservedNames, alert.Name) {
		return "", errors.New("name: an alert of the platform has this name: choose another")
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
		return "", fmt.Errorf("expr, summary and description make a rule of %d bytes: shorten them to %d", size, maxBytes)
	}
	return expr, nil
}

// ruleSize returns the size that counts toward maxBytes. It leaves out two small additions of ours, so that neither can
// invalidate a rule: the "~" of a namespace matcher, and the growth of a text in [FillNamespace].
func ruleSize(expr string, alert Alert, namespace string) int {
	size := len(expr) - strings.Count(expr, namespaceLabel+`=~"`)
	growth := max(len(namespace)-len("{{$labels.namespace}}"), 0)
	for _, text := range []string{alert.Summary, alert.Description} {
		size += len(text) - growth*strings.Count(text, namespace)
	}
	return size
}
