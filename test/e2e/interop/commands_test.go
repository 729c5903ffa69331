//go:build e2e

package interop

import (
	"context"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
)

const (
	// untilStopped is a command that prints "started" and then runs until it receives SIGTERM.
	untilStopped = `sh -c 'trap "exit 0" TERM; echo started; sleep 600 & wait'`
	nothingRuns  = "The command is no longer running"
	// checksum is a query that returns the row count and a hash of the orders table.
	checksum = `select count(*), md5(string_agg(o::text, '' order by id)) from orders o`
)

var _ = Describe("kubectl terdut", Label("commands"), Ordered, ContinueOnFailure, func() {
	const namespace = "commands"
	shop := application{namespace, "shop"}
	staging := application{namespace, "staging"}
	var alice laptop
	commandPods := func(ctx context.Context) string {
		return cluster.Kubectl(ctx, "get pods -o name -l", steward.LabelCommand, "-n", namespace)
	}
	commandJobs := func(ctx context.Context) string {
		return cluster.Kubectl(ctx, "get jobs -o name -l", steward.LabelCommand, "-n", namespace)
	}
	consoleLog := func(ctx context.Context) string {
		return cluster.Kubectl(ctx, "logs -c shop --tail=-1 -l", steward.LabelCommand, "-n", namespace)
	}
	sleepingQueries := func(ctx context.Context) string {
		return shop.sql(ctx, "select count(*) from pg_stat_activity where wait_event = 'PgSleep'")
	}
	expectNothingLeft := func(ctx context.Context) {
		GinkgoHelper()
		Expect(commandJobs(ctx) + commandPods(ctx)).To(BeEmpty())
	}

	BeforeAll(func(ctx SpecContext) {
		loadConsoleImages(ctx)
		newNamespace(ctx, namespace)
		cluster.Kubectl(ctx, "label namespace", namespace, "pod-security.kubernetes.io/enforce=restricted")
		cluster.Kubectl(ctx, "create rolebinding team --clusterrole=edit --user=alice -n", namespace)
		Expect(node.EnforcePolicies(ctx, cluster.Dir)).To(Succeed())
		cluster.InstallChart(ctx, "--values=testdata/values.yaml", "--values=testdata/isolation/values.yaml")
		manifest := cluster.Read(testdata + "commands.yaml")
		cluster.Apply(ctx, namespace, strings.ReplaceAll(manifest, "  database: {}\n", "  database: {}\n  network: {}\n"))
		alice = newLaptop(ctx, namespace)
		shop.await(ctx, "Ready", "Ready")
		staging.await(ctx, "Ready", "Ready")
	})

	AfterEach(func(ctx SpecContext) {
		if CurrentSpecReport().Failed() {
			cluster.Kubectl(ctx, "delete jobs -l", steward.LabelCommand, "-n", namespace)
		}
		Eventually(ctx, commandPods).Should(BeEmpty())
	})

	It("runs a command with all that the workload has, and passes on its exit code", func(ctx SpecContext) {
		const script = `cat /etc/shop/greeting /shared/greeting; echo "$APP_NAME $(echo $VERSION)" >/media/note; ` +
			`REDISCLI_AUTH=$REDIS_PASSWORD valkey-cli -h $REDIS_HOST ping; exit 7`
		Expect(alice.start("kubectl terdut run shop -- sh -c '"+script+"'").end(ctx, 7)).
			To(Equal("hello from a file\nhello from a sidecar\nPONG\n"))
		Expect(cluster.Exec(ctx, namespace, "deployment/shop", "cat", "/media/note")).To(Equal("shop 1\n"))
		Expect(alice.succeed(ctx, `printf 'one\ntwo\n' | kubectl terdut run sapp/shop -i -- cat`)).To(Equal("one\ntwo\n"))
		Expect(commandJobs(ctx)).To(BeEmpty())
		Expect(alice.succeed(ctx, `kubectl terdut __complete psql s`)).To(HavePrefix("shop\nstaging\n"))
	})

	It("has a console in a terminal, which gets no traffic", func(ctx SpecContext) {
		w := alice.openWindow(ctx)
		w.enter(ctx, "kubectl terdut run shop -it -- sh", "Connected to pod")
		w.enter(ctx, `while [ "$(stty size)" = "0 0" ]; do sleep 1; done; echo "$APP_NAME in $(stty size)"`, "shop in 40 120")
		Expect(consoleLog(ctx)).To(BeEmpty())
		w.tmux(ctx, "resize-window", "-x", "100", "-y", "30")
		w.enter(ctx, `sleep 2; stty size; /program`, `(?m)^30 100$`)

		address := cluster.Kubectl(ctx, "get pods -o jsonpath={..status.podIP} -l", steward.LabelCommand, "-n", namespace)
		Eventually(ctx, requestJSON[string]).WithArguments("GET", "http://"+address+":8080/version").Should(Equal("1"))
		endpoints := cluster.Kubectl(ctx, "get endpointslices -o jsonpath={..addresses[*]} -n", namespace)
		Expect(strings.Fields(endpoints)).To(And(Not(BeEmpty()), Not(ContainElement(address))))
		Expect(cluster.Kubectl(ctx, "get deployment shop -o jsonpath={.status.replicas} -n", namespace)).To(Equal("1"))
		Expect(shop.get(ctx).Status.Revision).To(And(HaveField("NewPods", int32(1)), HaveField("OldPods", BeZero())))

		// Ctrl-C must stop the program but leave the console open.
		w.tmux(ctx, "send-keys", "C-c")
		w.await(ctx, `\^C\s+\$`)
		w.enter(ctx, "exit 3", `exit 3\s+\$$`)
		w.enter(ctx, "echo code $?", "code 3")
		w.enter(ctx, "kubectl terdut run shop -it -- cat /etc/shop/greeting; echo code $?", `hello from a file\s+code 0`)
	})

	It("has a console in an image without a shell", func(ctx SpecContext) {
		image := cluster.ProgramImage("example.com/bare:1", cluster.Build(ctx, "./test/e2e/interop/release"))
		image.Paths = []string{"/bin/cat"}
		cluster.Load(ctx, image)
		cluster.Apply(ctx, namespace, `{apiVersion: platform.steward.sh/v1alpha1, kind: Application, metadata: {name: bare},
			spec: {team: shop, owner: shop@example.com, tier: development, workload: {image: "example.com/bare:1"}}}`)
		DeferCleanup(func(ctx SpecContext) { cluster.Kubectl(ctx, "delete sapp bare -n", namespace) })
		application{namespace, "bare"}.await(ctx, "Ready", "Ready")

		w := alice.openWindow(ctx)
		w.enter(ctx, "kubectl terdut run bare -it -- /bin/cat; echo code $?", "Connected to pod")
		w.enter(ctx, "a customer", `a customer\s+a customer`)
		Expect(cluster.Kubectl(ctx, "logs --all-containers --tail=-1 -l", steward.LabelCommand, "-n", namespace)).To(BeEmpty())
		w.tmux(ctx, "send-keys", "C-d")
		w.await(ctx, "code 0")
	})

	It("has psql in a terminal, as the user of the Application", func(ctx SpecContext) {
		w := alice.openWindow(ctx)
		w.enter(ctx, "kubectl terdut psql shop", "app=>")
		w.enter(ctx, "select current_user, pg_is_in_recovery(), 'gr' || 'üße';", `app +\| f +\| grüße`)
		w.enter(ctx, "select pg_sleep(600);", "pg_sleep")
		Eventually(ctx, sleepingQueries).Should(Equal("1"))
		w.tmux(ctx, "send-keys", "C-c")
		w.await(ctx, `canceling statement due to user request\s+app=>`)

		pod := strings.TrimSpace(commandPods(ctx))
		Expect(cluster.Kubectl(ctx, "logs -n", namespace, pod)).To(BeEmpty())
		password := cluster.Kubectl(ctx, `get secret shop-db-app -o go-template={{.data.password|base64decode}} -n`, namespace)
		arguments, err := cluster.Exec(ctx, namespace, pod, "sh", "-c", "cat /proc/[0-9]*/cmdline || true")
		Expect(arguments, err).To(ContainSubstring("psql"))
		Expect(strings.Contains(arguments+cluster.Kubectl(ctx, "get -o yaml -n", namespace, pod), password)).To(BeFalse())
		w.enter(ctx, `\q`, `\\q\s+\$$`)
		w.enter(ctx, "echo code $?", "code 0")
	})

	It("copies a database through a pipe, and takes no half of one", func(ctx SpecContext) {
		alice.succeed(ctx, `kubectl terdut psql shop <<'END'
create table orders (id int primary key, note text, data bytea);
insert into orders select i, repeat(md5(i::text), 4) || E'\t\nü', sha256(i::text::bytea) from generate_series(1, 100000) i;
END`)
		alice.succeed(ctx, "kubectl terdut dump shop >shop.sql && wc -c shop.sql")
		Expect(alice.fail(ctx, 1, "head -c 9000000 shop.sql | kubectl terdut psql staging -- --single-transaction --quiet")).
			To(ContainSubstring("the input is a truncated dump"))
		Expect(staging.sql(ctx, "select to_regclass('orders') is null")).To(Equal("t"))

		alice.succeed(ctx, "kubectl terdut dump shop | kubectl terdut psql staging -- --single-transaction --quiet")
		rows := alice.succeed(ctx, fmt.Sprintf("kubectl terdut psql staging -- -Atc %q", checksum))
		Expect(rows).To(And(HavePrefix("100000|"), Equal(shop.sql(ctx, checksum)+"\n")))
		Expect(alice.succeed(ctx, fmt.Sprintf("kubectl terdut psql reports -- -Atc %q", checksum))).To(Equal(rows))
		Expect(staging.sql(ctx, "select tableowner from pg_tables where tablename = 'orders'")).To(Equal("app"))

		Expect(alice.fail(ctx, 3, `printf 'select * from missing;\ndrop table orders;\n' | kubectl terdut psql staging`)).
			To(ContainSubstring(`relation "missing" does not exist`))
		Expect(staging.sql(ctx, checksum)).To(HavePrefix("100000|"))
		Expect(alice.fail(ctx, 1, "kubectl terdut dump shop >/dev/full")).To(ContainSubstring("the output is incomplete"))
	})

	It("stops a command and a query at Ctrl-C, and at the time limit", func(ctx SpecContext) {
		command := alice.start("kubectl terdut run shop -- " + untilStopped)
		query := alice.start("kubectl terdut psql shop -- -c 'select pg_sleep(600)'")
		limited := alice.start("kubectl terdut run shop --timeout 20s -- " + untilStopped)
		command.await(ctx, "started")
		Eventually(ctx, sleepingQueries).Should(Equal("1"))
		for _, t := range []typed{command, query} {
			t.Interrupt()
			t.end(ctx, 130)
			Expect(t.text()).To(And(ContainSubstring(nothingRuns), HaveSuffix("interrupted\n")))
		}
		limited.end(ctx, 1)
		Expect(limited.text()).To(And(ContainSubstring("time limit of 20s"), ContainSubstring(nothingRuns)))
		expectNothingLeft(ctx)
		Eventually(ctx, sleepingQueries).Should(Equal("0"))
	})

	It("says why a pod cannot start", func(ctx SpecContext) {
		image := alice.start("kubectl terdut psql shop --image example.com/Missing:1")
		Expect(alice.fail(ctx, 1, "kubectl terdut run shop -- rails console")).To(And(
			ContainSubstring("the command cannot start"), ContainSubstring(`"rails": executable file not found`)))
		image.end(ctx, 1)
		Expect(image.text()).To(And(ContainSubstring("cannot be pulled"), ContainSubstring(nothingRuns)))

		cluster.Kubectl(ctx, "create quota full --hard=pods=1 -n", namespace)
		DeferCleanup(func(ctx SpecContext) { cluster.Kubectl(ctx, "delete quota full -n", namespace) })
		Eventually(ctx, cluster.Kubectl).WithArguments("get quota full -o jsonpath={.status.used} -n", namespace).ShouldNot(BeEmpty())
		Expect(alice.fail(ctx, 1, "kubectl terdut run shop -- sh")).To(And(
			ContainSubstring("exceeded quota"), ContainSubstring(nothingRuns)))
		expectNothingLeft(ctx)
	})

	It("leaves nothing running after a lost connection or a vanished laptop, except what is detached", func(ctx SpecContext) {
		detached := strings.TrimSpace(alice.succeed(ctx, "kubectl terdut run shop --detach -- "+untilStopped))
		staying := alice.start("kubectl terdut run shop -- " + untilStopped)
		// These two commands stall for longer than a WebSocket connection tolerates, but must still complete.
		slowReader := alice.start("kubectl terdut dump shop | { read -r; sleep 70; tail; }")
		slowScript := alice.start(`{ echo 'select pg_sleep(70);'; seq -f '-- %0200g' 100000; echo '\echo whole'; } | ` +
			"kubectl terdut psql staging")
		train := newLaptop(ctx, namespace)
		command := train.start("kubectl terdut run shop -- " + untilStopped)
		// The script stalls before the WHERE clause. If the truncated statement were run, it would delete all rows.
		script := train.start(`kubectl terdut psql shop < <(printf 'select 1 as started;\ndelete from orders '; exec sleep 600 2>&-)`)
		vanishing := alice.start("kubectl terdut run shop -- " + untilStopped)
		for _, t := range []typed{staying, command, script, vanishing} {
			t.await(ctx, "started")
		}
		train.cut()
		vanishing.Kill()
		script.end(ctx, 1)
		Expect(script.text()).To(And(ContainSubstring("the connection to the pod broke"), ContainSubstring("Kubernetes will stop it within")))
		command.end(ctx, 1)
		Expect(command.text()).To(And(ContainSubstring("the connection to the"), ContainSubstring("Kubernetes will stop it within")))
		Expect(slowReader.end(ctx, 0)).To(ContainSubstring("database dump complete"))
		Expect(slowScript.end(ctx, 0)).To(HaveSuffix("whole\n"))

		Eventually(ctx, func() []string { return strings.Fields(commandPods(ctx)) }).Should(HaveLen(2))
		cluster.Progressf("$ kubectl get jobs\n%s", cluster.Kubectl(ctx, "get jobs -l", steward.LabelCommand, "-n", namespace))
		Expect(shop.sql(ctx, checksum)).To(HavePrefix("100000|"))
		Expect(staying.ExitCode()).To(Equal(-1), staying.text)
		Expect(cluster.Kubectl(ctx, "get -o jsonpath={.status.active} -n", namespace, detached)).To(Equal("1"))
		Expect(alice.succeed(ctx, "kubectl terdut logs shop --process run")).To(MatchRegexp(`(?m)^run\.\w{5} +\| started$`))
		alice.succeed(ctx, "kubectl delete jobs -l "+steward.LabelCommand)
		staying.end(ctx, 1)
		Expect(staying.text()).To(ContainSubstring("was deleted"))
	})

	It("follows the logs across a rollout and a restart, which makes no revision and leaves the cache alone", func(ctx SpecContext) {
		const counting = `trap 'echo stopping; exit' TERM; i=0; while :; do i=$((i+1)); echo \"mail $VERSION line $i\"; sleep 1; done`
		following := alice.start("kubectl terdut logs shop -f")
		following.await(ctx, `workload\.\w{5} +\| serving 1`)
		shop.patch(ctx, `{"workload":{"image":"example.com/console:2"},"workers":[{"name":"mail","command":["sh","-c","`+counting+`"]}]}`)
		shop.await(ctx, "Ready", "Ready")
		following.await(ctx, `(?s)serving 2.*mail 2 line 3`)

		podsOf := func(label string) string {
			return cluster.Kubectl(ctx, "get pods -o name -l", steward.LabelApplication+"="+label, "-n", namespace)
		}
		cache := podsOf("shop-cache")
		workload := podsOf("shop")
		Expect(alice.succeed(ctx, "kubectl terdut restart shop")).To(HavePrefix("restarting shop, shop-mail\n"))
		restarted := podsOf("shop")
		Expect(restarted).NotTo(ContainSubstring(workload))
		alice.succeed(ctx, "kubectl terdut reconcile sapp/shop")
		Eventually(ctx, shop.get).Should(HaveField("Status.Reconciled", Not(BeEmpty())))
		shop.await(ctx, "Ready", "Ready")
		Expect(podsOf("shop")).To(Equal(restarted))
		Expect(podsOf("shop-cache")).To(Equal(cache))
		Expect(shop.get(ctx).Status.Revision).To(And(HaveField("Wanted", int64(2)), HaveField("Running", int64(2))))

		following.await(ctx, `(?s)stopping.*mail 2 line 2\n`)
		following.await(ctx, `(?s)serving 2.*serving 2`)
		following.Interrupt()
		output := following.end(ctx, 130)
		lines := map[string]int{}
		for _, match := range regexp.MustCompile(`(mail\.\w{5}) +\| mail 2 line (\d+)`).FindAllStringSubmatch(output, -1) {
			lines[match[1]]++
			Expect(match[2]).To(Equal(strconv.Itoa(lines[match[1]])), "each line comes once")
		}
		Expect(lines).To(HaveLen(2))
		Expect(output).To(MatchRegexp(`workload\.\w{5}/helper +\| helping`))

		following = alice.start("kubectl terdut logs shop -f --process mail --tail 1")
		following.await(ctx, "mail 2 line")
		Expect(cluster.Exec(ctx, namespace, "deployment/shop-mail", "sh", "-c", "kill 1")).To(BeEmpty())
		following.await(ctx, `stopping\n.* mail 2 line 1\n`)
		following.Interrupt()
		following.end(ctx, 130)
		Expect(alice.succeed(ctx, "kubectl terdut logs shop --previous --tail 1")).To(MatchRegexp(`^mail\.\w{5} \| stopping\n$`))
	})

	It("ends a command when the Application is suspended, and starts none", func(ctx SpecContext) {
		command := alice.start("kubectl terdut run shop -- " + untilStopped)
		command.await(ctx, "started")
		shop.patch(ctx, `{"suspended":true}`)
		command.end(ctx, 1)
		Expect(command.text()).To(And(ContainSubstring("shop is suspended"), ContainSubstring(nothingRuns)))
		for _, words := range []string{"run shop -- sh", "psql shop", "dump shop"} {
			Expect(alice.fail(ctx, 1, "kubectl terdut "+words)).To(ContainSubstring("shop is suspended"))
		}
		Expect(alice.fail(ctx, 1, "kubectl terdut restart shop")).
			To(ContainSubstring("shop has no pods to restart because it is suspended"))
		expectNothingLeft(ctx)
	})

	It("runs in the revision that serves while a rollout hangs, and restarts under Flux", func(ctx SpecContext) {
		released := newReleasedShop(ctx, "commands-flux")
		flux := startFlux(ctx, released.namespace)
		manifest := func(version, note string) string {
			return strings.Replace(released.manifest(version, note), "example.com/shop:", "example.com/console:", 1)
		}
		flux.commit(ctx, manifest("1", "first"))
		flux.awaitHealthy(ctx)
		user := newLaptop(ctx, released.namespace)
		before := released.awaitPods(ctx, "1")
		user.succeed(ctx, "kubectl terdut restart sapp/shop")
		restarted := released.awaitPods(ctx, "1")
		Expect(restarted).NotTo(ContainElement(BeElementOf(before)))
		flux.commit(ctx, manifest("1", "second"))
		flux.awaitHealthy(ctx)
		Expect(released.get(ctx).Annotations).To(HaveKeyWithValue(noteAnnotation, "second"))
		Expect(released.awaitPods(ctx, "1")).To(ConsistOf(restarted))

		cluster.Kubectl(ctx, `patch kustomization shop --type=merge -p {"spec":{"suspend":true}} -n`, released.namespace)
		released.patch(ctx, `{"workload":{"image":"example.com/console:broken"}}`)
		Eventually(ctx, released.get).Should(HaveField("Status.Revision", And(
			HaveField("Wanted", int64(2)), HaveField("NewPods", int32(1)))))
		Expect(user.succeed(ctx, `kubectl terdut run shop -- sh -c 'echo $VERSION'`)).To(Equal("1\n"))
		Expect(user.fail(ctx, 1, "kubectl terdut restart shop")).To(ContainSubstring("a restart would not affect the old pods"))
	})

	It("runs a command in a sandbox, as its owner", func(ctx SpecContext) {
		idea := tendApp("console")
		idea.applyClass(ctx)
		cluster.Apply(ctx, "", idea.manifest())
		DeferCleanup(func(ctx SpecContext) { cluster.Kubectl(ctx, "delete tapp --wait=false", string(idea)) })
		idea.await(ctx, haveCondition("Ready", "Ready", ""))
		inSandbox := application{"tend-app-console", "shop"}
		manifest := cluster.Read(testdata+"release.yaml", "shop:VERSION", "console:1", "NOTE", "first")
		cluster.Apply(ctx, inSandbox.namespace, manifest)
		inSandbox.await(ctx, "Ready", "Ready")
		command := newLaptop(ctx, inSandbox.namespace).start("kubectl terdut run shop -- " + untilStopped)
		command.await(ctx, "started")
		idea.patch(ctx, `{"suspended":true}`)
		command.end(ctx, 1)
		Expect(command.text()).To(And(ContainSubstring("suspended"), ContainSubstring(nothingRuns)))
	})
})

// loadConsoleImages loads the Valkey image and several versions of test/e2e/interop/release that include a shell and
// valkey-cli.
func loadConsoleImages(ctx context.Context) {
	program := cluster.Build(ctx, "./test/e2e/interop/release")
	valkey := installDir("valkey-server") + "/bin"
	for _, version := range []string{"1", "2", "broken"} {
		image := cluster.ProgramImage("example.com/console:"+version, program)
		image.Paths = []string{"/bin/sh", "/bin/cat", "/bin/sleep", "/bin/stty", valkey + "/valkey-cli"}
		image.Env = []string{"VERSION=" + version, "PATH=/bin:" + valkey}
		if version == "broken" {
			image.Env = append(image.Env, "BROKEN=true")
		}
		cluster.Load(ctx, image)
	}
	cluster.Load(ctx, valkeyImage())
}
