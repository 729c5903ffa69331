//go:build e2e

package interop

import (
	"context"
	"fmt"
	"net/http"
	"os/exec"
	"strings"
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/cluster"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/node"
)

// The versions of test/e2e/interop/release, in the order in which they are deployed. The broken one never gets ready.
const (
	goodVersion   = "1.0"
	brokenVersion = "2.0"
	fixedVersion  = "2.1"
)

const migrationBlock = "migration: {args: [migrate]}"

// releasedShop is an Application that runs test/e2e/interop/release, in a namespace in which alice has the role edit.
type releasedShop struct {
	application
	// blocks are further lines of the manifest.
	blocks []string
}

func newReleasedShop(ctx context.Context, namespace string, blocks ...string) releasedShop {
	GinkgoHelper()
	cluster.InstallOnce("the images of three releases", func() {
		program := cluster.Build(ctx, "./test/e2e/interop/release")
		for _, version := range []string{goodVersion, brokenVersion, fixedVersion} {
			image := cluster.ProgramImage("example.com/shop:"+version, program)
			image.Env = []string{"VERSION=" + version}
			if version == brokenVersion {
				image.Env = append(image.Env, "BROKEN=true")
			}
			cluster.Load(ctx, image)
		}
	})
	newNamespace(ctx, namespace)
	cluster.Kubectl(ctx, "create rolebinding team --clusterrole=edit --user=alice -n", namespace)
	return releasedShop{application{namespace, "shop"}, blocks}
}

// manifest returns the Application with a version, and with a note that makes no revision.
func (s releasedShop) manifest(version, note string) string {
	GinkgoHelper()
	return cluster.Read(testdata+"release.yaml", "VERSION", version, "NOTE", note) + "  " + strings.Join(s.blocks, "\n  ") + "\n"
}

func (s releasedShop) apply(ctx context.Context, version string) {
	GinkgoHelper()
	cluster.Apply(ctx, s.namespace, s.manifest(version, "first"))
}

// plugin runs a command of kubectl terdut as alice, and shows and returns its output.
func (s releasedShop) plugin(ctx context.Context, command string) string {
	GinkgoHelper()
	args := []string{command, "-n", s.namespace, "application/" + s.name, "--as=alice"}
	output, err := cluster.Run(exec.CommandContext(ctx, "go", append([]string{"run", "./cmd/kubectl-terdut"}, args...)...))
	Expect(err).NotTo(HaveOccurred())
	cluster.Progressf("$ kubectl terdut %s\n%s", strings.Join(args, " "), output)
	return output
}

// table shows and returns the output of kubectl get.
func (s releasedShop) table(ctx context.Context) string {
	GinkgoHelper()
	output := cluster.Kubectl(ctx, "get sapp --as=alice -n", s.namespace)
	cluster.Progressf("$ kubectl get sapp -n %s\n%s", s.namespace, output)
	return output
}

// awaitPods waits until the workload has only ready pods of a version, and returns their UIDs.
func (s releasedShop) awaitPods(ctx context.Context, version string) (uids []types.UID) {
	GinkgoHelper()
	Eventually(ctx, func(g Gomega) {
		var pods corev1.PodList
		g.Expect(cluster.Client.List(ctx, &pods, client.InNamespace(s.namespace))).To(Succeed())
		uids = nil
		for i := range pods.Items {
			if pod := &pods.Items[i]; !isOfJob(pod) {
				g.Expect(versionOf(pod)).To(Equal(version))
				g.Expect(pod.DeletionTimestamp).To(BeNil())
				g.Expect(pod.Status.ContainerStatuses).To(ConsistOf(And(HaveField("Ready", true), HaveField("RestartCount", BeZero()))))
				uids = append(uids, pod.UID)
			}
		}
		g.Expect(uids).NotTo(BeEmpty())
	}).Should(Succeed())
	return uids
}

func isOfJob(pod *corev1.Pod) bool { return metav1.GetControllerOf(pod).Kind == "Job" }

func versionOf(pod *corev1.Pod) string {
	_, version, _ := strings.Cut(pod.Spec.Containers[0].Image, ":")
	return version
}

func (s releasedShop) url(ctx context.Context, path string) string {
	GinkgoHelper()
	return fmt.Sprintf("http://%s:8080%s", cluster.Kubectl(ctx, "get service -o jsonpath={.spec.clusterIP} -n", s.namespace, s.name), path)
}

// inBackground runs a function until the returned one is called, or the spec ends.
func inBackground(run func(context.Context)) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { run(ctx) })
	stop = func() {
		cancel()
		running.Wait()
	}
	DeferCleanup(stop)
	return stop
}

// versionRequests asks for the version 20 times a second. Its fields may be read after finish.
type versionRequests struct {
	ask        func(context.Context) (string, error)
	sent       int
	errors     []error
	versions   sets.Set[string]
	lastAnswer time.Time
	// answers counts the answers of each version.
	answers map[string]int
	// outage is the longest time without an answer.
	outage time.Duration
	stop   func()
}

func (s releasedShop) startRequests(ctx context.Context) *versionRequests {
	GinkgoHelper()
	url := s.url(ctx, "/version")
	return startVersionRequests(ctx, func(ctx context.Context) (string, error) { return requestJSON[string](ctx, http.MethodGet, url) })
}

func startVersionRequests(ctx context.Context, ask func(context.Context) (string, error)) *versionRequests {
	GinkgoHelper()
	r := &versionRequests{ask: ask, versions: sets.New[string](), answers: map[string]int{}}
	Eventually(ctx, r.request).Should(Succeed())
	r.stop = inBackground(func(ctx context.Context) {
		wait.UntilWithContext(ctx, func(ctx context.Context) {
			r.sent++
			if err := r.request(context.WithoutCancel(ctx)); err != nil {
				r.errors = append(r.errors, err)
			}
		}, 50*time.Millisecond)
	})
	return r
}

func (r *versionRequests) request(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	version, err := r.ask(ctx)
	if err != nil {
		return err
	}
	if !r.lastAnswer.IsZero() {
		r.outage = max(r.outage, time.Since(r.lastAnswer))
	}
	r.lastAnswer = time.Now()
	r.versions.Insert(version)
	r.answers[version]++
	return nil
}

// finish ends the requests with one that succeeds, so that an outage has an end.
func (r *versionRequests) finish(ctx context.Context) {
	GinkgoHelper()
	r.stop()
	Eventually(ctx, r.request).WithPolling(50 * time.Millisecond).Should(Succeed())
	cluster.Progressf("      %d of %d requests lost, answered by %v", len(r.errors), r.sent, sets.List(r.versions))
	Expect(r.sent).To(BeNumerically(">", 100))
}

// podHistory follows each change of the pods in a namespace. Its fields may be read after stop.
type podHistory struct {
	// migrations has the version of each pod of a Job.
	migrations []string
	// mostAtOnce is the largest number of pods of the workload that had not ended.
	mostAtOnce int
	stop       func()
}

// watchPods starts the history of a namespace that has no pods yet.
func (s releasedShop) watchPods(ctx context.Context) *podHistory {
	GinkgoHelper()
	config, err := clientcmd.BuildConfigFromFlags("", node.Kubeconfig)
	Expect(err).NotTo(HaveOccurred())
	watcher, err := client.NewWithWatch(config, client.Options{})
	Expect(err).NotTo(HaveOccurred())
	// Without a version, the API server waits for its cache to catch up with etcd, and may give up.
	fromCache := &client.ListOptions{Namespace: s.namespace, Raw: &metav1.ListOptions{ResourceVersion: "0"}}
	events, err := watcher.Watch(context.WithoutCancel(ctx), &corev1.PodList{}, fromCache)
	Expect(err).NotTo(HaveOccurred())
	h := &podHistory{}
	h.stop = inBackground(func(ctx context.Context) {
		defer GinkgoRecover()
		context.AfterFunc(ctx, events.Stop)
		if err := h.record(events.ResultChan()); ctx.Err() == nil {
			cluster.Progressf("the watch of the pods has ended early: %v", err)
			Fail("the history of the pods is incomplete")
		}
	})
	return h
}

// record follows a watch until it ends.
func (h *podHistory) record(events <-chan watch.Event) error {
	live := sets.New[types.UID]()
	for event := range events {
		switch pod, ok := event.Object.(*corev1.Pod); {
		case !ok:
			return apierrors.FromObject(event.Object)
		case isOfJob(pod):
			if event.Type == watch.Added {
				h.migrations = append(h.migrations, versionOf(pod))
			}
		case event.Type == watch.Deleted, pod.Status.Phase == corev1.PodSucceeded, pod.Status.Phase == corev1.PodFailed:
			live.Delete(pod.UID)
		default:
			h.mostAtOnce = max(h.mostAtOnce, live.Insert(pod.UID).Len())
		}
	}
	return nil
}
