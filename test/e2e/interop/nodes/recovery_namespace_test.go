//go:build e2e

package nodes

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/process"
)

// restoredByVelero is the Application after Velero has restored it into a new namespace.
const restoredByVelero application = "saved-again/shop"

// applyGitFirst simulates a lost namespace whose manifests are reapplied before the data is restored, so the service
// starts with an empty database. The restore must then wait until the saved SECRET_KEY is put back.
func applyGitFirst(ctx context.Context, t *team) {
	key, err := t.app.secretKey(ctx)
	Expect(key, err).NotTo(BeEmpty())
	written := t.writes()
	printed := t.backUp(ctx, t.app)
	archive := printed.Restore.Archive
	Expect(t.readBucket(ctx, archive+"/base/"+printed.Restore.Backup+"/backup.info")).To(
		And(ContainSubstring("\nstatus=DONE"), ContainSubstring("\nend_time=2"), MatchRegexp(`\nversion=%s\d{4}\n`, printed.Version)),
		"the page says to look these up")

	lostAt := time.Now()
	t.createNamespace(ctx)
	t.deploy(ctx)
	t.run(ctx, "kubectl terdut status shop --wait")

	// Start the restore without putting the saved SECRET_KEY back.
	t.apply(ctx, smallManifest(fmt.Sprintf("{version: %s, restore: {archive: %s}}", printed.Version, archive)))
	cluster.Kubectl(ctx, "delete clusters.postgresql.cnpg.io shop-db -n", t.app.namespace())
	Eventually(ctx, t.app.conditions).WithTimeout(time.Minute).
		Should(haveCondition(steward.ConditionStalled, metav1.ConditionTrue, "an earlier value of the key SECRET_KEY"))
	Expect(t.app.hasNoCluster(ctx)).To(BeTrue())

	t.run(ctx, startedEmpty.block("kubectl patch", "SAVED_VALUE", key))
	t.awaitWrites(ctx)
	t.publishOutage("git-first", lostAt)
	t.run(ctx, "kubectl terdut status shop --wait")
	t.expectNoLoss(len(written.missingIn(ctx, t.app)))
	Expect(t.app.secretKey(ctx)).To(Equal(key))
}

// restoreWithVelero backs up a namespace with Velero and restores it under another name, in the order that the guide
// describes. The disk's contents survive the deletion of the namespace, because the test cluster has no CSI snapshots.
func restoreWithVelero(ctx context.Context, t *team) {
	namespace := restoredByVelero.namespace()
	cluster.DeleteNamespace(ctx, namespace)
	key, err := t.app.secretKey(ctx)
	Expect(key, err).NotTo(BeEmpty())
	archive := t.app.awaitBackup(ctx).Archive
	volume := cluster.Kubectl(ctx, "get pvc -o jsonpath={..volumeName} -n", t.app.namespace())
	startVelero(ctx, t.app.namespace()+"-backups")
	backup := runVelero(ctx, "Backup", "includedNamespaces: ["+t.app.namespace()+"], snapshotVolumes: false")

	cluster.DeleteNamespace(ctx, t.app.namespace())
	cluster.Kubectl(ctx, "delete persistentvolume", volume)
	restore := func(resources string) {
		runVelero(ctx, "Restore", fmt.Sprintf("backupName: %s, namespaceMapping: {%s: %s}, includedResources: [%s]",
			backup, t.app.namespace(), namespace, resources))
	}
	restore("secrets, configmaps, persistentvolumeclaims, persistentvolumes")
	restore("clusters.postgresql.cnpg.io")
	restore("applications.platform.steward.sh")
	Eventually(ctx, cluster.Kubectl).WithTimeout(time.Minute).
		WithArguments("get clusters.postgresql.cnpg.io shop-db -o jsonpath={.spec.plugins..serverName} -n", namespace).
		Should(HavePrefix(namespace))
	restore("objectstores")

	written := t.writes()
	t.app = restoredByVelero
	t.awaitWrites(ctx)
	t.publishOutage("saved", written[len(written)-1].Ended)
	t.expectNoLoss(len(written.missingIn(ctx, t.app)))
	Expect(t.app.awaitBackup(ctx).Archive).NotTo(Equal(archive))
	Eventually(ctx, func(g Gomega) { t.app.expectReady(ctx, g) }).Should(Succeed())
	Expect(t.app.secretKey(ctx)).To(Equal(key))
}

// startVelero runs the Velero server as a local process with cluster administrator permissions until the spec ends.
func startVelero(ctx context.Context, bucket string) {
	source, _ := cluster.Source(ctx, "velero", "github.com/vmware-tanzu/velero")
	definitions := "-f " + source + "/config/crd/v1/bases -f " + source + "/config/crd/v2alpha1/bases"
	cluster.Kubectl(ctx, "apply --server-side", definitions)
	cluster.Kubectl(ctx, "wait --for=condition=Established", definitions)
	cluster.Apply(ctx, "velero", cluster.Read(testdata+"velero.yaml", "BUCKET", bucket))

	plugins := GinkgoT().TempDir()
	Expect(os.Symlink(cluster.Program("velero-plugin-for-aws"), filepath.Join(plugins, "aws"))).To(Succeed())
	log, err := os.Create(filepath.Join(cluster.Dir, "velero.log"))
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(log.Close)
	cmd := exec.Command(cluster.Program("velero"), "server", "--plugin-dir="+plugins)
	cmd.Env = []string{
		"KUBECONFIG=" + node.Kubeconfig, "HOME=/run", "TMPDIR=/run",
		"AWS_ACCESS_KEY_ID=test", "AWS_SECRET_ACCESS_KEY=" + bucketKey, "AWS_EC2_METADATA_DISABLED=true",
	}
	cmd.Stdout = log
	cmd.Stderr = log
	server, err := process.Start(cmd)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(server.Stop, time.Second)
	cluster.Kubectl(ctx, "wait backupstoragelocation/default --for=jsonpath={.status.phase}=Available --timeout=1m -n velero")
}

// runVelero creates a Velero Backup or Restore with the given spec fields, waits until it completes, and returns its
// name.
func runVelero(ctx context.Context, kind, fields string) string {
	GinkgoHelper()
	say("Velero: %s with %s", kind, fields)
	name := fmt.Sprintf("at-%d", time.Now().UnixMilli())
	cluster.Apply(ctx, "velero", fmt.Sprintf("apiVersion: velero.io/v1\nkind: %s\nmetadata: {name: %s}\nspec: {%s}", kind, name, fields))
	status := func() string {
		return cluster.Kubectl(ctx, "get -n velero -o jsonpath={.status}", kind+".velero.io", name)
	}
	Eventually(ctx, status).WithTimeout(time.Minute).Should(MatchRegexp(`"phase":"(Completed|\w*Failed)`))
	Expect(status()).To(ContainSubstring(`"phase":"Completed"`), "see velero.log in %s", cluster.Dir)
	return name
}
