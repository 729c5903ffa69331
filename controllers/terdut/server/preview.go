package server

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/postgres"
)

// Preview computes how the Service, Deployment and HTTPRoute of a TerdutServer would change if the desired TerdutServer
// were applied. The stored parameter is the TerdutServer that is currently in the cluster, or nil if it does not exist
// yet.
func Preview(
	ctx context.Context, cluster *preview.Cluster, defaultGateway string, stored, desired *v1alpha1.TerdutServer,
) (changes []preview.Change, err error) {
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

// PreviewWithoutSettings is a variant of Preview for a user who is not allowed to read the operator's default Gateway
// setting. It assumes that a default Gateway is configured, and marks the changes that depend on this assumption. The
// changes are not marked if the stored TerdutServer already has a working route through the default Gateway.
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
	preview.MarkGuess(changes, otherwise, "the cluster has a default Gateway")
	return changes, err
}

func ofKind(children []*unstructured.Unstructured, kind string) *unstructured.Unstructured {
	if i := slices.IndexFunc(children, func(o *unstructured.Unstructured) bool { return o.GetKind() == kind }); i >= 0 {
		return children[i]
	}
	return nil
}

// previewer reads the same objects as the Reconciler, but with the permissions of the user who requested the preview.
// It substitutes plausible values for the objects that the user cannot read.
type previewer struct {
	reader
	cluster *preview.Cluster
}

// render returns the objects that the operator would apply for a TerdutServer after the server has been bootstrapped.
// If it returns an error, the objects are incomplete.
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

// applied returns the objects that the operator last applied for the stored TerdutServer. If the TerdutServer is paused
// or its spec cannot be applied, its pods may still run an earlier spec, so the pod template is taken from the live
// Deployment. The result is nil if nothing has been applied yet.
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

// checkNames returns an error if an object that the operator would create already exists and belongs to another owner.
func (p previewer) checkNames(ctx context.Context, server *v1alpha1.TerdutServer, children []*unstructured.Unstructured) error {
	for _, child := range children {
		live := child.DeepCopy()
		switch err := p.cluster.Get(ctx, client.ObjectKeyFromObject(child), live); {
		case client.IgnoreNotFound(err) != nil && !apply.NotServed(err):
			return err
		case err == nil && !mayApply(server, live):
			return explainApplyError(fmt.Errorf("%s %s: %w", live.GetKind(), live.GetName(), apply.ErrNotOwned))
		}
	}
	return nil
}

// assumeSecrets substitutes a placeholder for each Secret that the user cannot read or that the previewed manifest
// changes. The placeholder contains the keys that the server's pods need.
func (p previewer) assumeSecrets(ctx context.Context, server *v1alpha1.TerdutServer) {
	// Ignore the error here, because p.read runs into it again and reports it.
	database, _ := p.database(ctx, server)
	kind, data := corev1.SchemeGroupVersion.WithKind("Secret"), map[string][]byte{}
	for _, use := range secretUses(&Inputs{Spec: server.Spec, Database: database}) {
		if key := (client.ObjectKey{Namespace: server.Namespace, Name: use.Secret}); p.cluster.Unknown(ctx, kind, key) {
			secret := &corev1.Secret{Data: data}
			secret.Name, data[use.Key] = use.Secret, []byte("unknown")
			p.cluster.Assume(kind, key, secret)
		}
	}
}

// assumeDatabase substitutes a placeholder for a PostgreSQL cluster that the user cannot read. The placeholder is
// ready, and contains the database and the user that the spec refers to.
func (p previewer) assumeDatabase(ctx context.Context, server *v1alpha1.TerdutServer) {
	kind, ref := postgres.ClusterOf(&server.Spec.Database)
	if ref == nil {
		return
	}
	key := client.ObjectKey{Namespace: server.Namespace, Name: ref.Name}
	if !p.cluster.Hidden(ctx, kind.GroupVersionKind, key) {
		return
	}
	// Ignore the error here, because p.read runs into it again and reports it.
	inUse, _ := p.zalandoDatabaseInUse(ctx, server)
	database := cmp.Or(ref.Database, inUse, "app")
	user := cmp.Or(ref.User, database)
	p.cluster.Assume(kind.GroupVersionKind, key, kind.Placeholder(key, database, user))
}
