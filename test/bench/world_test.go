package bench

import (
	"context"
	"errors"
	"fmt"
	"math"
	"net/http"
	"os"
	"slices"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"
	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/wait"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/figures"
	"git.ryuvia.com/niklas/terdut-operator/test/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/testenv"
)

const (
	// latency of the reference server.
	latency = 5 * time.Millisecond
	// side is the number of clients that create teams, and the concurrency of the bare loop.
	side = 10
)

// world is one server with teams in many namespaces. It counts the requests to the server.
type world struct {
	env      *testenv.Env
	server   *v1alpha1.TerdutServer
	peer     *testenv.Peer
	platform string
	tenants  []string
	// over are the figures that are over their budget.
	over []string

	calls, serverWrites atomic.Int64
}

func newWorld(ctx context.Context) (*world, error) {
	ctrl.SetLogger(logr.Discard())
	env, err := testenv.Start(ctx)
	if err != nil {
		return nil, err
	}
	w := &world{env: env}
	for range 20 {
		name, nsErr := env.Namespace(ctx, "tenant", map[string]string{testenv.Admitted: "true"})
		w.tenants, err = append(w.tenants, name), errors.Join(err, nsErr)
	}
	platform, nsErr := env.Namespace(ctx, "platform", nil)
	if err = errors.Join(err, nsErr); err != nil {
		return nil, errors.Join(err, env.Stop())
	}
	w.platform, w.server = platform, testenv.NewServer(platform)
	w.server.Spec.Database.PasswordSecretRef = nil
	w.peer, err = env.Network.Serve(platform, w.server.Name, refserver.Options{SkipValidation: true, Latency: latency})
	return w, err
}

// RoundTrip implements http.RoundTripper for the operator's calls to the server.
func (w *world) RoundTrip(req *http.Request) (*http.Response, error) {
	w.calls.Add(1)
	if req.Method != http.MethodGet {
		w.serverWrites.Add(1)
	}
	return w.env.Network.RoundTrip(req)
}

type counts struct{ writes, calls, serverWrites int }

func (w *world) counts() counts {
	return counts{len(w.env.Requests.Writes(append(w.tenants, w.platform)...)), int(w.calls.Load()), int(w.serverWrites.Load())}
}

// report publishes a figure, and records it if it is over its budget.
func (w *world) report(name string, value float64, unit string, budget float64) {
	value = math.Round(value*100) / 100
	if err := figures.Value(suite, name, value, unit); err != nil {
		fmt.Fprintln(os.Stderr, err)
	}
	if value > budget {
		w.over = append(w.over, fmt.Sprintf("%s is %v, and may be %v", name, value, budget))
	}
}

// start runs an operator, and waits until it has the key of the server.
func (w *world) start(ctx context.Context) (stop func() error, err error) {
	if stop, err = w.env.StartOperator(controllers.Options{Resync: resync, Transport: w}); err != nil {
		return nil, err
	}
	if err = w.env.Admin.Create(ctx, w.server); err != nil {
		return nil, err
	}
	return stop, w.wait(ctx, func() (bool, error) {
		err := w.env.Admin.Get(ctx, client.ObjectKeyFromObject(w.server), w.server)
		return meta.IsStatusConditionTrue(w.server.Status.Conditions, "Ready"), err
	})
}

func (w *world) wait(ctx context.Context, done func() (bool, error)) error {
	return wait.PollUntilContextTimeout(ctx, 20*time.Millisecond, 10*time.Minute, true, func(context.Context) (bool, error) { return done() })
}

func (w *world) team(namespace, prefix string, i int) *v1alpha1.TerdutTeam {
	name := fmt.Sprintf("%s %d", prefix, i)
	return testenv.NewFull(w.server, namespace, fmt.Sprintf("t%x", name), name).Team
}

func (w *world) teams(ctx context.Context, namespaces []string, prefix string, n int) error {
	all, ctx := errgroup.WithContext(ctx)
	all.SetLimit(side)
	for i := range n {
		all.Go(func() error { return w.env.Admin.Create(ctx, w.team(namespaces[i%len(namespaces)], prefix, i)) })
	}
	return all.Wait()
}

func (w *world) isReady(ctx context.Context, team *v1alpha1.TerdutTeam) (bool, error) {
	err := w.env.Admin.Get(ctx, client.ObjectKeyFromObject(team), team)
	return meta.IsStatusConditionTrue(team.Status.Conditions, "Ready"), err
}

// ready waits until all teams are Ready, and returns their number. Between two lists it waits for the newest
// team that is not: polling with lists would take the CPU from what is measured.
func (w *world) ready(ctx context.Context) (int, error) {
	for {
		list := &v1alpha1.TerdutTeamList{}
		if err := w.env.Admin.List(ctx, list); err != nil {
			return 0, err
		}
		waiting := slices.DeleteFunc(list.Items, func(t v1alpha1.TerdutTeam) bool { return meta.IsStatusConditionTrue(t.Status.Conditions, "Ready") })
		if len(waiting) == 0 {
			return len(list.Items), nil
		}
		newest := slices.MaxFunc(waiting, func(a, b v1alpha1.TerdutTeam) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
		if err := w.wait(ctx, func() (bool, error) {
			ready, err := w.isReady(ctx, &newest)
			return ready, errors.Join(err, pause(ctx, 200*time.Millisecond))
		}); err != nil {
			return 0, err
		}
	}
}

// clear deletes all teams side by side, and waits until they are gone.
func (w *world) clear(ctx context.Context) error {
	teams := &v1alpha1.TerdutTeamList{}
	if err := w.env.Admin.List(ctx, teams); err != nil {
		return err
	}
	all, group := errgroup.WithContext(ctx)
	all.SetLimit(side)
	for i := range teams.Items {
		all.Go(func() error { return w.env.Admin.Delete(group, &teams.Items[i]) })
	}
	if err := all.Wait(); err != nil {
		return err
	}
	return w.wait(ctx, func() (bool, error) {
		err := w.env.Admin.List(ctx, teams, client.Limit(1))
		return len(teams.Items) == 0, errors.Join(err, pause(ctx, 200*time.Millisecond))
	})
}

// bareLoop returns the times in which a loop that checks nothing creates and deletes one team.
func (w *world) bareLoop(ctx context.Context, n int) (create, remove time.Duration, err error) {
	peer, err := w.env.Network.Serve(w.platform, "bare", refserver.Options{SkipValidation: true, Latency: latency})
	if err != nil {
		return 0, 0, err
	}
	_, key, err := peer.AddUser("bare")
	if err != nil {
		return 0, 0, err
	}
	api, err := terdutapi.New("http://bare."+w.platform+".svc", terdutapi.WithAPIKey(key), terdutapi.WithHTTPClient(&http.Client{Transport: w.env.Network}))
	if err != nil {
		return 0, 0, err
	}
	teams := make([]*v1alpha1.TerdutTeam, n)
	for i := range teams {
		teams[i] = w.team(w.tenants[i%len(w.tenants)], "Bare", i)
	}
	measure := func(do func(context.Context, *terdutapi.Client, *v1alpha1.TerdutTeam) error) time.Duration {
		begin := time.Now()
		var all errgroup.Group
		all.SetLimit(side)
		for _, team := range teams {
			all.Go(func() error { return do(ctx, api, team) })
		}
		err = errors.Join(err, all.Wait())
		return time.Since(begin) / time.Duration(n)
	}
	create, remove = measure(w.bareCreate), measure(w.bareDelete)
	return create, remove, err
}

// bareCreate sends the writes of a new team: finalizer, POST, rename and three of the status.
func (w *world) bareCreate(ctx context.Context, api *terdutapi.Client, team *v1alpha1.TerdutTeam) error {
	if err := w.env.Admin.Create(ctx, team); err != nil {
		return err
	}
	before := team.DeepCopy()
	controllerutil.AddFinalizer(team, "example.com/bare")
	if err := w.env.Admin.Patch(ctx, team, client.MergeFrom(before)); err != nil {
		return err
	}
	made, err := api.CreateTeam(ctx, "new "+team.Spec.DisplayName)
	if err != nil {
		return err
	}
	if _, err = api.RenameTeam(ctx, made.ID, team.Spec.DisplayName); err != nil {
		return err
	}
	for i := range int64(3) {
		team.Status.TeamID, team.Status.ObservedGeneration = made.ID, i
		if err = w.env.Admin.Status().Update(ctx, team); err != nil {
			return err
		}
	}
	return nil
}

// bareDelete sends the writes of a deletion: DELETE on both sides, and the removal of the finalizer.
func (w *world) bareDelete(ctx context.Context, api *terdutapi.Client, team *v1alpha1.TerdutTeam) error {
	before := team.DeepCopy()
	team.Finalizers = nil
	return errors.Join(w.env.Admin.Delete(ctx, before), api.DeleteTeam(ctx, team.Status.TeamID), w.env.Admin.Patch(ctx, team, client.MergeFrom(before)))
}
