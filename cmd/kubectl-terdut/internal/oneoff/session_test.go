package oneoff

import (
	"context"
	"errors"
	"io"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/util/exec"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/podstream"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
)

var errNoRoute = errors.New("no route to host")

// world is a fake cluster with the Application shop. It creates a pod for each Job, and sets the initial state of the
// pod's container to world.first. Tests that use it run on the synctest clock.
type world struct {
	*WithT
	client.Client
	runner      *Runner
	out, status strings.Builder

	first corev1.ContainerState
	// If creationFailure is set, Jobs get a FailedCreate Event with this message instead of a pod.
	creationFailure string
	isOffline       atomic.Bool
	// missingProgram is a program that the image lacks.
	missingProgram string
	// program simulates psql or pg_dump. It runs only after failedConnects connection attempts have failed.
	program        func(streams podstream.IO) error
	failedConnects int
}

func running() corev1.ContainerState {
	return corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}
}

func ended(code int32, reason string) corev1.ContainerState {
	return corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: code, Reason: reason}}
}

func newWorld(t *testing.T) *world {
	w := &world{WithT: NewWithT(t), first: running()}
	scheme := runtime.NewScheme()
	types := runtime.NewSchemeBuilder(corev1.AddToScheme, appsv1.AddToScheme, batchv1.AddToScheme, steward.AddToScheme)
	w.Expect(types.AddToScheme(scheme)).To(Succeed())
	app := newShop()
	workload := &appsv1.Deployment{ObjectMeta: controlledBy(app, "shop", "2")}
	workload.Spec.Template = *workloadTemplate(t)
	workload.Spec.Selector = &metav1.LabelSelector{}
	instance := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "shop-db-1", Labels: map[string]string{"cnpg.io/cluster": "shop-db"}},
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "postgres", Image: "example.com/postgresql:18"}}},
	}
	w.Client = fake.NewClientBuilder().WithScheme(scheme).WithObjects(app, workload, instance, newClaim()).
		WithIndex(&corev1.Event{}, "involvedObject.name", func(o client.Object) []string { return []string{o.GetName()} }).Build()
	w.runner = &Runner{
		Client: w, Streams: w, App: app, Limit: time.Hour, StartLimit: 5 * time.Minute,
		In: strings.NewReader("select 1;"), Out: &w.out, Err: io.Discard, Status: terminal.New(&w.status),
	}
	return w
}

func newClaim() *corev1.PersistentVolumeClaim {
	return &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "shop-data"}}
}

func controlledBy(owner client.Object, name, revision string) metav1.ObjectMeta {
	return metav1.ObjectMeta{
		Namespace: "prod", Name: name, UID: owner.GetUID() + "-child", Annotations: map[string]string{steward.AnnotationRevision: revision},
		OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(owner, appsv1.SchemeGroupVersion.WithKind("Owner"))},
	}
}

func podOf(job client.Object) *corev1.Pod {
	labels := map[string]string{batchv1.JobNameLabel: job.GetName()}
	return &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "command", Labels: labels}}
}

func (w *world) Create(ctx context.Context, o client.Object, _ ...client.CreateOption) error {
	w.Expect(w.Client.Create(ctx, o)).To(Succeed())
	if w.creationFailure != "" {
		name := metav1.ObjectMeta{Namespace: "prod", Name: o.GetName()}
		return w.Client.Create(ctx, &corev1.Event{ObjectMeta: name, Reason: "FailedCreate", Message: w.creationFailure})
	}
	pod := podOf(o)
	main := o.(*batchv1.Job).Spec.Template.Spec.Containers[0]
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: main.Name, Image: main.Image, State: w.first}}
	if slices.Contains(main.Command, w.missingProgram) {
		pod.Status.ContainerStatuses[0].State = ended(128, "StartError")
	}
	return w.Client.Create(ctx, pod)
}

func (w *world) Patch(ctx context.Context, o client.Object, patch client.Patch, _ ...client.PatchOption) error {
	if w.isOffline.Load() {
		return errNoRoute
	}
	return w.Client.Patch(ctx, o, patch)
}

func (w *world) Delete(ctx context.Context, o client.Object, _ ...client.DeleteOption) error {
	if w.isOffline.Load() {
		return errNoRoute
	}
	return errors.Join(w.Client.Delete(ctx, o), client.IgnoreNotFound(w.Client.Delete(ctx, podOf(o))))
}

// Logs returns a single log line. The connection closes after 30 seconds, as can happen behind a proxy.
func (w *world) Logs(ctx context.Context, _ podstream.Container, _ corev1.PodLogOptions) (io.ReadCloser, error) {
	return io.NopCloser(strings.NewReader("2026-01-02T03:04:05.6Z hello\n")), pause(ctx, 30*time.Second)
}

// Attach simulates a connection that breaks partway through stdin. The command mistakes this for the end of its input
// and exits successfully.
func (w *world) Attach(ctx context.Context, _ podstream.Container, streams podstream.IO) error {
	_, _ = streams.In.Read(make([]byte, 1))
	w.setState(ctx, ended(0, "Completed"))
	return errNoRoute
}

func (w *world) Exec(_ context.Context, _ podstream.Container, command []string, streams podstream.IO) error {
	if !slices.Contains(command, "--command=show server_version_num") {
		return w.program(streams)
	}
	if w.failedConnects--; w.failedConnects >= 0 {
		_, _ = io.WriteString(streams.Err, "connection refused\n")
		return exec.CodeExitError{Code: 2, Err: errors.New("failed")}
	}
	_, err := io.WriteString(streams.Out, " 180001\n"+endMark)
	return err
}

func (w *world) setState(ctx context.Context, state corev1.ContainerState) {
	pod := podOf(&batchv1.Job{})
	w.Expect(w.Get(ctx, client.ObjectKeyFromObject(pod), pod)).To(Succeed())
	pod.Status.ContainerStatuses[0].State = state
	w.Expect(w.Status().Update(ctx, pod)).To(Succeed())
}

func (w *world) jobs() []batchv1.Job {
	list := &batchv1.JobList{}
	w.Expect(w.List(context.Background(), list)).To(Succeed())
	return list.Items
}

func (w *world) suspend(ctx context.Context) {
	app := w.runner.App.DeepCopy()
	app.Spec.Suspended = true
	w.Expect(w.Update(ctx, app)).To(Succeed())
}

func TestEndingsOfRun(t *testing.T) {
	waiting := func(reason string) corev1.ContainerState {
		return corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason}}
	}
	type step func(ctx context.Context, w *world, interrupt func())
	becomes := func(state corev1.ContainerState) step {
		return func(ctx context.Context, w *world, _ func()) { w.setState(ctx, state) }
	}
	for name, c := range map[string]struct {
		before func(w *world)
		// later is a step that runs two minutes into the test.
		later step
		stdin bool
		want  string
	}{
		"success":       {later: becomes(ended(0, "Completed"))},
		"exit code":     {later: becomes(ended(7, "Error")), want: "exit code 7"},
		"out of memory": {later: becomes(ended(137, "OOMKilled")), want: "out of memory"},
		"Ctrl-C":        {later: func(_ context.Context, _ *world, interrupt func()) { interrupt() }, want: "interrupted"},
		"suspension":    {later: func(ctx context.Context, w *world, _ func()) { w.suspend(ctx) }, want: "shop is suspended"},
		"deleted pod": {
			later: func(ctx context.Context, w *world, _ func()) {
				w.Expect(w.Client.Delete(ctx, podOf(w.runner.App))).To(Succeed())
			},
			want: "pod command was deleted",
		},
		"broken input": {stdin: true, want: "the connection to the pod broke"},
		"time limit":   {before: func(w *world) { w.runner.Limit = 2 * time.Minute }, want: "time limit of 2m0s"},
		"suspended":    {before: func(w *world) { w.runner.App.Spec.Suspended = true }, want: "shop is suspended"},
		"no image":     {before: func(w *world) { w.first = waiting("ErrImagePull") }, want: "example.com/shop:1 cannot be pulled"},
		"no program":   {before: func(w *world) { w.first = ended(128, "StartError") }, want: "Check that the executable exists in the image"},
		"quota":        {before: func(w *world) { w.creationFailure = "exceeded quota" }, want: "rejected the pod: exceeded quota"},
		"lost volume": {
			before: func(w *world) { w.Expect(w.Client.Delete(context.Background(), newClaim())).To(Succeed()) },
			want:   "the volume of shop does not exist",
		},
		"volume that is being restored": {
			before: func(w *world) {
				claim := newClaim()
				claim.Annotations = map[string]string{steward.Domain + "/restore-state": "pending"}
				w.Expect(w.Client.Patch(context.Background(), claim, client.MergeFrom(newClaim()))).To(Succeed())
			},
			want: "the volume of shop is being restored",
		},
		"slow start": {
			before: func(w *world) {
				w.first = waiting("ContainerCreating")
				w.runner.StartLimit = 20 * time.Second
			},
			want: "did not start within 20s",
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := newWorld(t)
				ctx, interrupt := context.WithCancel(t.Context())
				defer interrupt()
				if c.before != nil {
					c.before(w)
				}
				if c.later != nil {
					time.AfterFunc(2*time.Minute+time.Second, func() {
						w.Expect(*w.jobs()[0].Spec.ActiveDeadlineSeconds).To(Equal(120 + seconds(lease)))
						c.later(ctx, w, interrupt)
					})
				}
				err := w.runner.Run(ctx, Command{Args: []string{"seed"}, Stdin: c.stdin})
				if c.want == "" {
					w.Expect(err).NotTo(HaveOccurred())
				} else {
					w.Expect(err).To(MatchError(ContainSubstring(c.want)))
				}
				if c.later != nil {
					w.Expect(w.out.String()).To(Equal("hello\n"))
				}
				w.Expect(w.jobs()).To(BeEmpty())
			})
		})
	}
}

func TestLostConnectionLeavesOnlyTheLease(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		w.isOffline.Store(true)
		w.Expect(w.runner.Run(t.Context(), Command{Args: []string{"seed"}})).To(MatchError(ContainSubstring("lost the connection to the cluster")))
		w.Expect(w.status.String()).To(ContainSubstring("Kubernetes will stop it within 90 seconds"))
		w.Expect(*w.jobs()[0].Spec.ActiveDeadlineSeconds).To(Equal(seconds(lease)))
	})
}

func TestDetachedCommandRunsInTheRevisionThatServes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t)
		w.runner.App.Status.Revision = &steward.RevisionStatus{Wanted: 2, Running: 1}
		workload := &appsv1.Deployment{ObjectMeta: controlledBy(w.runner.App, "shop", "2")}
		old := &appsv1.ReplicaSet{ObjectMeta: controlledBy(workload, "shop-old", "1"), Status: appsv1.ReplicaSetStatus{Replicas: 1}}
		old.Spec.Template.Spec.Containers = []corev1.Container{{Name: "shop", Image: "example.com/shop:old"}}
		w.Expect(w.Client.Create(t.Context(), old)).To(Succeed())

		w.Expect(w.runner.Run(t.Context(), Command{Args: []string{"seed"}, Detach: true})).To(Succeed())
		left := w.jobs()[0]
		w.Expect(w.out.String()).To(Equal("job/" + left.Name + "\n"))
		w.Expect(left.Spec.Template.Spec.Containers[0].Image).To(Equal("example.com/shop:old"))
		w.Expect(*left.Spec.ActiveDeadlineSeconds).To(Equal(seconds(time.Hour + lease)))
		w.Expect(*left.Spec.TTLSecondsAfterFinished).To(BeEquivalentTo(seconds(keepDetached)))
	})
}

func TestEndingsOfPSQL(t *testing.T) {
	writes := func(output string, result error) func(podstream.IO) error {
		return func(streams podstream.IO) error {
			_, _ = io.CopyN(io.Discard, streams.In, int64(len("9\nselect 1;end\n")))
			_, _ = io.WriteString(streams.Out, output)
			if strings.HasSuffix(output, endMark) {
				_, _ = io.Copy(io.Discard, streams.In)
			}
			return result
		}
	}
	external := func(w *world) { w.runner.App.Spec.Database.SecretRef = &steward.SecretRef{Name: "hosted"} }
	for name, c := range map[string]struct {
		before  func(w *world)
		program func(podstream.IO) error
		want    string
	}{
		"admitted late": {before: func(w *world) { w.failedConnects = 3 }, program: writes("row\n"+endMark, nil)},
		"SQL error":     {program: writes("row\n", exec.CodeExitError{Code: 3, Err: errors.New("failed")}), want: "exit code 3"},
		"silent break":  {program: writes("row\n", nil), want: "the connection to the pod broke"},
		"no input":      {before: func(w *world) { w.runner.In = strings.NewReader("") }, program: writes("", nil), want: "input is empty"},
		"database down": {before: func(w *world) { w.failedConnects = 1000 }, want: "connection refused"},
		"no database":   {before: func(w *world) { w.runner.App.Spec.Database = nil }, want: "shop has no database"},
		"external":      {before: external, want: "--image"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := newWorld(t)
				w.program = c.program
				if c.before != nil {
					c.before(w)
				}
				err := w.runner.PSQL(t.Context(), Database{}, false)
				if c.want == "" {
					w.Expect(w.out.String(), err).To(Equal("row\n"))
				} else {
					w.Expect(err).To(MatchError(ContainSubstring(c.want)))
				}
				w.Expect(w.jobs()).To(BeEmpty())
			})
		})
	}
}
