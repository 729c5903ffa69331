package faults

import (
	"flag"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// siteFlags has an entry for each site flag, keyed by the flag's name without its prefix. An entry contains a test
// value and the changes to existing Applications that are expected when the flag is removed. The values of a repeated
// flag are separated by spaces. Keep the table in docs/operate/site-settings.md consistent with these entries.
var siteFlags = map[string]struct {
	value   string
	changes []string
}{
	"gateway":               {"infra/public", []string{"Application shop: Ready, RouteReady, Stalled"}},
	"gateway-listener":      {"https", nil},
	"ingress-class":         {"traefik", nil},
	"certificate-issuer":    {"letsencrypt", nil},
	"ingress-annotation":    {"example.com/scheme=internal", nil},
	"route-annotation-keys": {"login", []string{"Application blog: Ready, RouteReady, Stalled"}},
	"peer": {allPeers(), []string{
		"Application shop: NetworkReady, Ready, Stalled",
		"NetworkPolicy blog-cache: content",
	}},
	"wait-image": {"example.com/operator:1", []string{
		"ConfigMap blog: annotations",
		"ConfigMap shop: annotations",
		"CronJob shop-tidy: content",
	}},
	"image-catalog":          {"postgresql", nil},
	"cache-image":            {"example.com/valkey:9.1", nil},
	"redis-operator-group":   {"main", []string{"RedisFailover blog-cache: labels"}},
	"backup-store":           {"backups", []string{"CronJob shop.backup: annotations"}},
	"backup-service-account": {"bucket", []string{"CronJob shop.backup: content"}},
	"selinux": {"true", []string{
		"Deployment blog: annotations",
		"Deployment shop: annotations",
	}},
	"volume-backup-secret":   {"restic", nil},
	"restic-image":           {"example.com/restic:0.18", []string{"CronJob shop.backup: content"}},
	"shared-storage-class":   {"shared", nil},
	"storage-class":          {"fast", nil},
	"database-storage-class": {"local", nil},
	"secret-store-driver":    {"secrets-store-gke.csi.k8s.io", nil},
	"data-nodes":             {`{"nodeSelector":{"pool":"data"},"tolerations":[{"key":"pool","value":"data"}]}`, nil},
	"monitoring-labels":      {"release=prometheus", nil},
	"prober-address":         {"blackbox.monitoring.svc:9115", []string{doesNotStart}},
	"prober-module":          {"steward", []string{doesNotStart}},
	"prober-domains":         {"example.com", []string{doesNotStart}},
}

const siteFlagPrefix = "steward-"

func allPeers() string {
	var values []string
	for _, role := range site.Roles {
		values = append(values, fmt.Sprintf("%s:infra:app=%[1]s", role))
	}
	return strings.Join(values, " ")
}

// TestSiteFlagRemoved creates Applications that use all site flags, restarts the operator without one flag, and checks
// which objects change.
func TestSiteFlagRemoved(t *testing.T) {
	flags := flag.NewFlagSet("", flag.ContinueOnError)
	new(site.Settings).AddFlags(flags)
	flags.VisitAll(func(f *flag.Flag) {
		name := strings.TrimPrefix(f.Name, siteFlagPrefix)
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			row, found := siteFlags[name]
			if !found {
				t.Fatalf("--%s has no row in siteFlags: decide what its removal does to existing Applications", f.Name)
			}
			if _, err := siteSettingsWithout(name); err != nil {
				NewWithT(t).Expect(row.changes).To(ConsistOf(doesNotStart), "%v", err)
				return
			}
			synctest.Test(t, func(t *testing.T) {
				r := newSiteRun(t)
				r.runSiteSteps(t, givenAllSiteFlagsInUse()...)
				before := r.fingerprints()
				r.runSiteSteps(t, restartWithoutFlags(name))
				NewWithT(t).Expect(changesSince(before, r.fingerprints())).To(ConsistOf(row.changes))
				NewWithT(t).Expect(r.writesAtRest()).To(BeEmpty())
			})
		})
	})
}

// newSiteRun returns a run with an empty cluster in which the Prometheus operator is installed. Its clock starts just
// after the time of the daily volume backups.
func newSiteRun(t *testing.T) *run {
	sleep(3 * time.Hour)
	r := (&scenario{}).execute(t, nil)
	r.mapper = world.WithMonitoring()
	return r
}

// runSiteSteps is like runSteps, but advances the clock only briefly after each action. CronJobs do not run in this
// simulation, so a long wait would make the operator report a missed daily backup.
func (r *run) runSiteSteps(t *testing.T, all ...step) {
	t.Helper()
	for i, s := range all {
		err := s.execute(r)
		if err == nil && !s.isAssertion {
			err = s.locate(r.settle(time.Minute))
		}
		if err != nil {
			t.Fatalf("step %d of %d: %v", i+1, len(all), err)
		}
	}
}

const doesNotStart = "the operator does not start"

// siteSettingsWithout returns the site settings that result from passing all of siteFlags except the removed ones.
func siteSettingsWithout(removed ...string) (site.Settings, error) {
	var settings site.Settings
	flags := flag.NewFlagSet("", flag.ContinueOnError)
	settings.AddFlags(flags)
	for name, row := range siteFlags {
		if slices.Contains(removed, name) {
			continue
		}
		for value := range strings.FieldsSeq(row.value) {
			must(flags.Set(siteFlagPrefix+name, value))
		}
	}
	return settings, settings.Validate()
}

const (
	volumeBackupCronJob = "CronJob platform/shop.backup"
	resticSecret        = "Secret platform/restic"

	s3StoreYAML = `{apiVersion: barmancloud.cnpg.io/v1, kind: ObjectStore, metadata: {name: %s, namespace: platform},
  spec: {configuration: {destinationPath: "s3://%s/"}}}`
	blogCertificateYAML = "{apiVersion: v1, kind: Secret, metadata: {name: blog.route.tls, namespace: platform}}"
	resticSecretYAML    = "{apiVersion: v1, kind: Secret, metadata: {name: restic, namespace: platform}, " +
		"stringData: {password: opens-canary}}"

	siteWorkloadSpec = "workload: {image: 'example.com/shop:1', ports: [{name: http, containerPort: 8080}]}, "
	siteDataSpec     = "database: {backup: {drill: {}}}, volume: {storage: 1Gi, paths: {media: /media}}"
)

// givenAllSiteFlagsInUse creates two Applications that together use every flag in siteFlags. The blog Application is
// created before a Gateway is configured, so it has an Ingress.
func givenAllSiteFlagsInUse() steps {
	return steps{
		together(
			applyBackupPrerequisites(), apply(blogCertificateYAML), restartWithoutFlags("gateway", "gateway-listener"),
		),
		applyApplication("blog",
			siteWorkloadSpec+"route: {hostnames: [blog.example.com], annotations: {login: 'true'}}, "+
				"cache: {highAvailability: true}, volume: {storage: 1Gi, shared: true, paths: {a: /a}, "+
				"backup: {enabled: false}}"),
		restartWithoutFlags(),
		applyApplication("shop",
			siteWorkloadSpec+siteDataSpec+
				", tier: critical, cache: {}, queue: {}, network: {}, migration: {args: [migrate]}, "+
				"jobs: [{name: tidy, schedule: '0 3 * * *', args: [tidy]}], route: {hostnames: [shop.example.com]}"),
		completeVolumeBackup(),
		// The restart triggers a reconcile, which prunes the finished backup Job.
		restartWithoutFlags(),
		expectReady(shopApplication, "Application platform/blog"),
		expectBackedUp(),
	}
}

// fingerprints returns a summary of each object, keyed by "Kind name". A summary contains the UID, labels, annotations
// and content. For an Application, it also contains the reason of each condition.
func (r *run) fingerprints() map[string]map[string]string {
	all := map[string]map[string]string{}
	for _, o := range r.world.Objects() {
		annotations := o.GetAnnotations()
		delete(annotations, "terdut.ryuvia.com/applied")
		parts := map[string]string{
			"identity":    string(o.GetUID()),
			"labels":      fmt.Sprint(o.GetLabels()),
			"annotations": fmt.Sprint(annotations),
			"content":     fmt.Sprint(o.Object["spec"], o.Object["data"]),
		}
		if o.GetKind() == "Application" {
			for _, c := range world.Decode[steward.Application](o).Status.Conditions {
				parts[c.Type] = c.Reason
			}
		}
		all[o.GetKind()+" "+o.GetName()] = parts
	}
	return all
}

// changesSince returns a line for each object whose fingerprint differs.
func changesSince(before, after map[string]map[string]string) (changes []string) {
	for _, object := range sets.List(sets.KeySet(before).Union(sets.KeySet(after))) {
		old := before[object]
		now := after[object]
		switch {
		case old == nil:
			changes = append(changes, object+": created")
		case now == nil:
			changes = append(changes, object+": deleted")
		case !maps.Equal(old, now):
			parts := sets.List(sets.KeySet(old).Union(sets.KeySet(now)))
			parts = slices.DeleteFunc(parts, func(part string) bool { return old[part] == now[part] })
			changes = append(changes, object+": "+strings.Join(parts, ", "))
		}
	}
	return changes
}
