//go:build e2e

package nodes

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
)

// bucketKey is the secret key of the S3 server.
const bucketKey = "only-for-this-test"

// team owns the Application of a case. Its commands run with the role edit. Only faults and checks use an administrator.
type team struct {
	recoveryCase
	logs *writerLogs
	// home and env are the directory and the environment of the team's shell.
	home string
	env  []string

	// since is when the pods began to write.
	since      time.Time
	rowsLost   int
	hasCounted bool
}

// createNamespace gives the team an empty namespace and a shell, as the platform team does. Its bucket stays as it is.
func (t *team) createNamespace(ctx context.Context) {
	namespace := t.app.namespace()
	cluster.DeleteNamespace(ctx, namespace)
	// Pods have no cgroups on these nodes, so a sidecar without a request would starve beside the instances.
	const sidecar = "instanceSidecarConfiguration:"
	cluster.Apply(ctx, "", cluster.Read("config/samples/platform/tenant.yaml",
		"payments", namespace, sidecar, sidecar+"\n    resources: {requests: {cpu: 30m}}"))
	cluster.Kubectl(ctx, "create secret generic s3 --from-literal=id=test --from-literal=key="+bucketKey, "-n", namespace)
	t.openShell(ctx)
}

// openShell gives the team a new home directory, which is removed when the current case ends.
func (t *team) openShell(ctx context.Context) {
	namespace := t.app.namespace()
	t.home, t.env = cluster.UserHome(ctx, cluster.UserConfig(namespace, namespace))
}

// deploy applies the Application. A primary that is to be lost stays off the first node, which has the control plane.
func (t *team) deploy(ctx context.Context) {
	if t.app != losesNode {
		t.apply(ctx, t.manifest())
		return
	}
	cluster.Kubectl(ctx, "cordon", node.First)
	t.apply(ctx, t.manifest())
	Eventually(ctx, cluster.Kubectl).WithArguments("get pvc -n", t.app.namespace()).Should(ContainSubstring("Bound"))
	cluster.Kubectl(ctx, "uncordon", node.First)
}

// startWriting waits for the Application and its first backup, and creates the tables of its pods and of the pages.
func (t *team) startWriting(ctx context.Context) {
	Eventually(ctx, func(g Gomega) { t.app.expectReady(ctx, g) }).WithTimeout(2 * timeout).Should(Succeed())
	t.app.awaitBackup(ctx)
	t.since = time.Now()
	const tables = "CREATE TABLE writes (id text PRIMARY KEY); CREATE TABLE orders (id int PRIMARY KEY)"
	Expect(t.app.sql(ctx, "SET ROLE app; "+tables)).To(BeEmpty())
	t.awaitWrites(ctx)
}

// run runs a script that must succeed, and returns its standard output.
func (t *team) run(ctx context.Context, script string) string {
	GinkgoHelper()
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	say("%s$ %s", t.app.namespace(), strings.TrimSpace(script))
	cmd := exec.CommandContext(ctx, "bash", "-e", "-o", "pipefail", "-c", script)
	cmd.Dir = t.home
	cmd.Env = t.env
	cmd.Stderr = os.Stdout
	cmd.WaitDelay = time.Second // a timeout ends only the shell
	output, err := cmd.Output()
	fmt.Print(string(output))
	Expect(err).NotTo(HaveOccurred(), script)
	return string(output)
}

// refused runs a script that must fail, and returns all its output. As in a terminal, an error does not end the script.
func (t *team) refused(ctx context.Context, script string) string {
	GinkgoHelper()
	return t.run(ctx, "! {\n"+script+"\n} 2>&1")
}

func (t *team) writeFile(name, content string) {
	GinkgoHelper()
	Expect(os.WriteFile(filepath.Join(t.home, name), []byte(content), 0o600)).To(Succeed())
}

func (t *team) apply(ctx context.Context, manifest string) {
	GinkgoHelper()
	t.writeFile("manifest.yaml", manifest)
	t.run(ctx, "kubectl apply -f manifest.yaml")
}

// writes returns all that the pods have written with success.
func (t *team) writes() attempts { return t.logs.attempts(t.app, t.since).acknowledged() }

// awaitWrites waits until three further writes are acknowledged.
func (t *team) awaitWrites(ctx context.Context) {
	GinkgoHelper()
	now := time.Now()
	Eventually(ctx, func() int { return len(t.logs.attempts(t.app, now).acknowledged()) }).
		Should(BeNumerically(">=", 3), "%s does not write", t.app)
}

// publishOutage publishes the longest pause of writes since a time.
func (t *team) publishOutage(name string, since time.Time) {
	publish("recovery-outage-seconds-"+name, seconds(t.logs.attempts(t.app, since).longestPause(since, time.Now())), "s")
}

// expectNoLoss adds a number of lost rows to the figure, and expects that it is zero.
func (t *team) expectNoLoss(lost int) {
	GinkgoHelper()
	t.rowsLost += lost
	t.hasCounted = true
	Expect(lost).To(BeZero(), "acknowledged rows that are lost")
}

// awaitBackup waits for BackupReady, and returns what can be restored.
func (a application) awaitBackup(ctx context.Context) *steward.DatabaseStatus {
	GinkgoHelper()
	Eventually(ctx, a.conditions).Should(haveCondition(steward.ConditionBackupReady, metav1.ConditionTrue, ""))
	app, err := a.get(ctx)
	Expect(err).NotTo(HaveOccurred())
	return app.Status.Database
}

// hasNoCluster reports whether the Cluster of the database is known not to exist.
func (a application) hasNoCluster(ctx context.Context) bool {
	_, err := a.database(ctx)
	return apierrors.IsNotFound(err)
}

// secretKey returns the generated key as a pod has it.
func (a application) secretKey(ctx context.Context) (string, error) {
	return fetch(ctx, "http://"+a.serviceAddress(ctx, a.name())+":8080/")
}

// readBucket returns a file of the team's bucket, or a page with the names in a folder.
func (t *team) readBucket(ctx context.Context, path string) (string, error) {
	return fetch(ctx, "http://s3.s3.svc:8888/buckets/"+t.app.namespace()+"-backups/"+path)
}
