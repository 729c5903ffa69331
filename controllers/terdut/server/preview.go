package server

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
)

// Preview returns what happens to each child when a TerdutServer is changed. stored is nil for a new one.
func Preview(ctx context.Context, cluster *preview.Cluster, defaultGateway string, stored, desired *v1alpha1.TerdutServer) (changes []preview.Change, err error) {
	p := previewer{reader{cached: cluster, live: cluster, defaultGateway: defaultGateway}, cluster}
	after, err := p.render(ctx, desired)
	if err = cmp.Or(err, p.checkNames(ctx, desired, after)); err != nil {
		blocked := preview.Change{Kind: "Deployment", Name: desired.Name}
		err = blocked.Block(err)
		return []preview.Change{blocked}, err
	}
	before, err := p.applied(ctx, stored)
	for _, child := range after {
		change := preview.Compare(ofKind(before, child.GetKind()), child, "spec.template")
		if change.Kind == "Deployment" && stored != nil {
			change.SetStopped(replicas(&stored.Spec) == 0, replicas(&desired.Spec) == 0)
		}
		if change.Action == preview.Restarted || change.Action == preview.Stopped {
			change.Notes = append(change.Notes, "nobody is paged until the server runs again")
		}
		changes = append(changes, change)
	}
	for _, child := range before {
		if ofKind(after, child.GetKind()) == nil {
			changes = append(changes, preview.Compare(child, nil))
		}
	}
	return changes, err
}

// PreviewWithoutSettings is Preview for a user who cannot read the default Gateway. It assumes that there is one, and marks
// the changes that depend on that, unless the stored server shows it.
func PreviewWithoutSettings(
	ctx context.Context, cluster *preview.Cluster, stored, desired *v1alpha1.TerdutServer,
) ([]preview.Change, error) {
	needsDefault := func(server *v1alpha1.TerdutServer) bool {
		return server != nil && server.Spec.Networking.GatewayListener != "" && gatewayListener(server, "") == ""
	}
	changes, err := Preview(ctx, cluster, "unknown/unknown", stored, desired)
	isShown := needsDefault(stored) && meta.IsStatusConditionTrue(stored.Status.Conditions, v1alpha1.ConditionRouteReady)
	if err != nil || !needsDefault(desired) || isShown {
		return changes, err
	}
	otherwise, err := Preview(ctx, cluster, "", stored, desired)
	preview.MarkGuess(changes, otherwise, "the site has a default Gateway")
	return changes, err
}

func ofKind(children []*unstructured.Unstructured, kind string) *unstructured.Unstructured {
	if i := slices.IndexFunc(children, func(o *unstructured.Unstructured) bool { return o.GetKind() == kind }); i >= 0 {
		return children[i]
	}
	return nil
}

// previewer reads as the Reconciler does, with the rights of a user, and fills in what is hidden from them.
type previewer struct {
	reader
	cluster *preview.Cluster
}

// render returns the children of a server once it is bootstrapped. With an error, they are incomplete.
func (p previewer) render(ctx context.Context, server *v1alpha1.TerdutServer) (children []*unstructured.Unstructured, err error) {
	if server.Spec.External != nil {
		return nil, nil
	}
	p.assumeDatabase(ctx, server)
	p.assumeSecrets(ctx, server)
	in, err := p.read(ctx, server)
	in.Route = in.Spec.Networking.GatewayListener != ""
	for _, child := range Render(in) {
		children = append(children, preview.Object(child))
	}
	return children, err
}

// applied returns the children as they were last applied. A paused or blocked server has the pods of an earlier spec, or none.
func (p previewer) applied(ctx context.Context, server *v1alpha1.TerdutServer) ([]*unstructured.Unstructured, error) {
	if server == nil || server.Status.ServiceName == "" {
		return nil, nil
	}
	children, err := p.render(ctx, server)
	live, rendered := &appsv1.Deployment{}, ofKind(children, "Deployment")
	if behind := err != nil || server.Annotations[v1alpha1.AnnotationPaused] == "true"; !behind || rendered == nil {
		return children, nil
	}
	if err = p.cluster.Get(ctx, client.ObjectKeyFromObject(server), live); err == nil {
		*rendered = *preview.WithLiveTemplate(apply.As[appsv1ac.DeploymentApplyConfiguration](rendered), live)
	}
	return children, client.IgnoreNotFound(err)
}

// checkNames returns a problem if an object of another owner has the name of a child.
func (p previewer) checkNames(ctx context.Context, server *v1alpha1.TerdutServer, children []*unstructured.Unstructured) error {
	for _, child := range children {
		live := child.DeepCopy()
		switch err := p.cluster.Get(ctx, client.ObjectKeyFromObject(child), live); {
		case client.IgnoreNotFound(err) != nil && !apply.NotServed(err):
			return err
		case err == nil && !mayApply(server, live):
			return refused(fmt.Errorf("%s %s: %w", live.GetKind(), live.GetName(), apply.ErrNotOwned))
		}
	}
	return nil
}

// assumeSecrets takes each unknown Secret to have the keys that the server reads.
func (p previewer) assumeSecrets(ctx context.Context, server *v1alpha1.TerdutServer) {
	database, _ := p.database(ctx, server) // read reports the error
	kind, data := corev1.SchemeGroupVersion.WithKind("Secret"), map[string][]byte{}
	for _, use := range secretUses(&Inputs{Spec: server.Spec, Database: database}) {
		if key := (client.ObjectKey{Namespace: server.Namespace, Name: use.Secret}); p.cluster.Unknown(ctx, kind, key) {
			secret := &corev1.Secret{Data: data}
			secret.Name, data[use.Key] = use.Secret, []byte("unknown")
			p.cluster.Assume(kind, key, secret)
		}
	}
}

// assumeDatabase takes a hidden PostgreSQL cluster to be ready, and to have the database and the user of the spec.
func (p previewer) assumeDatabase(ctx context.Context, server *v1alpha1.TerdutServer) {
	kind, ref := clusterOf(&server.Spec.Database)
	if ref == nil {
		return
	}
	key := client.ObjectKey{Namespace: server.Namespace, Name: ref.Name}
	if !p.cluster.Hidden(ctx, kind.GroupVersionKind, key) {
		return
	}
	inUse, _ := p.zalandoDatabaseInUse(ctx, server) // read reports the error
	database := cmp.Or(ref.Database, inUse, "app")
	user := cmp.Or(ref.User, database)
	cluster := &unstructured.Unstructured{Object: map[string]any{ // with the fields of both operators
		"metadata": metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name},
		"spec":     map[string]any{"databases": map[string]string{database: user}, "bootstrap": map[string]cnpgBootstrap{"initdb": {Database: database, Owner: user}}},
		"status":   map[string]any{"PostgresClusterStatus": servingStates[0], "readyInstances": 1},
	}}
	cluster.SetGroupVersionKind(kind.GroupVersionKind)
	p.cluster.Assume(kind.GroupVersionKind, key, cluster)
}
