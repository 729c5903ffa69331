package alerts

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/promtool"
)

// TestParts feeds 15 minutes of samples to promtool, and checks which alerts are firing at the end. Each input series
// is written as "name{labels} values".
func TestParts(t *testing.T) {
	rules := func(parts Parts) Group { return For(payments(), payments().Status.Effective, parts) }
	other := payments()
	other.Spec.Workload.Ports, other.Spec.Cache = nil, &v1alpha1.Cache{HighAvailability: true}
	failover, suspended := For(other, nil, Parts{Cache: true}), other.DeepCopy()
	suspended.Spec.Suspended = true
	worker, job := rules(Parts{Workers: []string{"mail"}}), rules(Parts{Jobs: []string{"tidy"}})
	long := payments()
	long.Name = "customer-notifications-service"
	longNames := For(long, nil, Parts{Workers: []string{"email-digest-sender"}, Jobs: []string{"email-digest-cleanup"}})
	lostPod := func(name string) string {
		return fmt.Sprintf(`kube_pod_info{pod=%q,node="a"} 1x15; `, name) +
			`kube_node_status_condition{node="a",condition="Ready",status="true"} 0x15`
	}
	ready := func(deployment, values, wanted string) string {
		return fmt.Sprintf(`kube_deployment_status_replicas_ready{deployment=%q} %s; kube_deployment_spec_replicas{deployment=%[1]q} %[3]s`, deployment, values, wanted)
	}
	free := func(claim, percent string) string {
		return fmt.Sprintf(`kubelet_volume_stats_available_bytes{persistentvolumeclaim=%q} %sx15; kubelet_volume_stats_capacity_bytes{persistentvolumeclaim=%[1]q} 100x15`, claim, percent)
	}
	const (
		flapping   = "1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0"
		failedRun  = `kube_job_status_start_time{job_name="payments-tidy-1"} 100x15; kube_job_failed{job_name="payments-tidy-1",condition="true"} 1x15`
		success    = `; kube_cronjob_status_last_successful_time{cronjob="payments-tidy"} `
		twoOfThree = `kube_statefulset_status_replicas_ready{statefulset="rfr-payments-cache"} 2x15; ` +
			`kube_statefulset_replicas{statefulset="rfr-payments-cache"} 3x15`
		slice       = `kube_endpointslice_info{endpointslice="payments-cache-abcde"} 1x15`
		inSlice     = `; kube_endpointslice_endpoints{endpointslice="payments-cache-abcde",ready=`
		endpoints   = `kube_endpoint_info{endpoint="payments-cache"} 1x15`
		inEndpoints = `; kube_endpoint_address{endpoint="payments-cache",ready=`
		servers     = `; kube_statefulset_status_replicas_ready{statefulset="rfr-payments-cache"} `
		memory      = `container_memory_rss{pod="payments-cache-6d5f-abcde",container="cache"} `
	)
	for name, c := range map[string]struct {
		group        Group
		series, want string
	}{
		"a worker crashes":                   {worker, ready("payments-mail", flapping, "1x15") + `; kube_pod_container_status_restarts_total{container="payments-mail"} 0+1x15`, "NoReadyPod CrashLooping"},
		"a worker restarts":                  {worker, ready("payments-mail", "1x12 0 0 1", "1x15"), ""},
		"a worker is idle":                   {worker, ready("payments-mail", "0x15", "0x15"), ""},
		"a workload without a probe crashes": {For(other, nil, Parts{Workload: true}), ready("payments", flapping, "1x15"), "NoReadyPod"},
		"the first run fails":                {job, failedRun, "JobFailed"},
		"a later run fails":                  {job, failedRun + success + "50x15", "JobFailed"},
		"the next run succeeds":              {job, failedRun + success + "200x15", ""},
		"the migration fails":                {rules(Parts{Migration: true}), `kube_job_failed{job_name="payments-migration",condition="true"} 1x15`, "MigrationFailed"},
		"the volume is full":                 {rules(Parts{Claims: []string{"a", "b"}}), free("b", "4"), "VolumeFull VolumeNearlyFull"},
		"the volume has room":                {rules(Parts{Claims: []string{"a", "b"}}), free("b", "16"), ""},
		"a volume has a recent backup":       {rules(Parts{VolumeBackups: &VolumeBackups{Schedule: "0 2 * * *", Since: time.Unix(0, 0)}}), `up{job="a"} 1x15`, ""},
		"the backup of a volume fails":       {rules(Parts{VolumeBackups: &VolumeBackups{Since: time.Unix(0, 0), Failed: true}}), `up{job="a"} 1x15`, "VolumeBackupFailed"},
		"the backup of the keys fails":       {rules(Parts{KeyBackupFailed: true}), `up{job="a"} 1x15`, "KeyBackupFailed"},
		"the cache is full":                  {rules(Parts{Cache: true, CacheCapacity: 100}), memory + "91x15", "CacheNearlyFull"},
		"the cache has room":                 {rules(Parts{Cache: true, CacheCapacity: 100}), memory + "89x15", ""},
		"no server of a failover is ready":   {For(other, nil, Parts{Cache: true}), `kube_statefulset_status_replicas_ready{statefulset="rfr-payments-cache"} 0x15`, "CacheDown"},
		"the master is on a lost node":       {failover, slice + inSlice + `"false"} 1x15` + servers + "2x15", "CacheHasNoMaster"},
		"a failover has no pods":             {failover, slice, "CacheHasNoMaster"},
		"a failover has a master":            {failover, slice + inSlice + `"true"} 1x15`, ""},
		"a drain moves the master":           {failover, slice + inSlice + `"true"} 1x13 stale`, ""},
		"the Endpoints have no master":       {failover, endpoints + inEndpoints + `"false"} 1x15`, "CacheHasNoMaster"},
		"the Endpoints have a master":        {failover, endpoints + inEndpoints + `"true"} 1x15`, ""},
		"a failover that is down pages once": {failover, slice + servers + "0x15", "CacheDown"},
		"a failover is suspended":            {For(suspended, nil, Parts{Cache: true}), slice, ""},
		"the failed migration has no Job":    {rules(Parts{Migration: true, MigrationFailed: true}), `up{job="a"} 1x15`, "MigrationFailed"},
		"a job cannot start":                 {rules(Parts{JobsNotStarted: []string{"tidy"}}), `up{job="a"} 1x15`, "JobNotStarted"},
		"a run is on a lost node":            {job, lostPod("payments-tidy-1-abcde"), "NodeLost"},
		"a truncated worker pod is lost":     {longNames, lostPod(long.Name + "-email-digest-sender-7d9c6b5x7k2p"), "NodeLost"},
		"a truncated job pod is lost":        {longNames, lostPod(long.Name + "-email-digest-cleanup-299849x7k2p"), "NodeLost"},
		"another service's pod is lost":      {longNames, lostPod(long.Name + "-v2-7d9c6b5f48-x7k2p"), ""},
		"a worker lacks a pod":               {worker, ready("payments-mail", "1x15", "2x15"), "PodsDegraded"},
		"a failover lacks a server":          {For(other, nil, Parts{Cache: true}), twoOfThree, "CacheDegraded"},
		"data and store are lost":            {rules(Parts{DataLost: true, BackupStoreLost: true}), `up{job="a"} 1x15`, "DataLost BackupStoreLost"},
		"a retained database fills up":       {ForRetained(payments()), free("payments-db-1", "4"), "DatabaseVolumeNearlyFull"},
	} {
		t.Run(name, func(t *testing.T) {
			var series, samples []string
			for line := range strings.SplitSeq(c.series, "; ") {
				metric, values, _ := strings.Cut(line, "} ")
				series = append(series, fmt.Sprintf(`{series: '%s,namespace="shop"}', values: %s}`, metric, values))
			}
			for alert := range strings.FieldsSeq(c.want) {
				samples = append(samples, fmt.Sprintf(`{labels: '{alertname=%q}', value: 1}`, alert))
			}
			g, file := NewWithT(t), filepath.Join(t.TempDir(), "test.yaml")
			g.Expect(os.WriteFile(file, fmt.Appendf(nil, `{rule_files: [rules.yaml], tests: [{interval: 1m, input_series: [%s],
  promql_expr_test: [{expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: 15m, exp_samples: [%s]}]}]}`,
				strings.Join(series, ", "), strings.Join(samples, ", ")), 0o600)).To(Succeed())
			content, err := json.Marshal(File{Groups: []Group{c.group}})
			g.Expect(err).NotTo(HaveOccurred())
			promtool.Test(t, content, file)
		})
	}
}
