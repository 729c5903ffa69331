package testenv

import (
	"context"
	"fmt"
	"os"

	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/yaml"
)

// operatorName is the name of the operator's user, and of the bindings that grant it permissions.
const operatorName = "terdut-operator"

// BindIn grants the operator's user the Role that a namespace-scoped installation has in each watched namespace. It
// waits until the permissions take effect in the given namespace.
func (e *Env) BindIn(ctx context.Context, namespace string) error {
	role := &rbacv1.Role{}
	if err := readManifest(role, "config", "namespaced", "watched", "role.yaml"); err != nil {
		return err
	}
	role.Namespace = namespace
	if err := e.Admin.Create(ctx, role); err != nil {
		return fmt.Errorf("create the Role of a watched namespace: %w", err)
	}
	binding := &rbacv1.RoleBinding{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: operatorName},
		RoleRef:    roleRef("Role", role.Name),
		Subjects:   user(operatorName),
	}
	if err := e.Admin.Create(ctx, binding); err != nil {
		return fmt.Errorf("bind the Role of a watched namespace: %w", err)
	}
	return e.waitForPermissions(ctx, namespace, true)
}

// Unbind revokes the cluster-wide permissions of the operator's user by deleting its ClusterRoleBinding. It waits until
// the change takes effect.
func (e *Env) Unbind(ctx context.Context) error {
	if err := e.Admin.Delete(ctx, &rbacv1.ClusterRoleBinding{ObjectMeta: metav1.ObjectMeta{Name: operatorName}}); err != nil {
		return fmt.Errorf("take the operator's rights: %w", err)
	}
	return e.waitForPermissions(ctx, "default", false)
}

// waitForPermissions waits until a change of the operator's role bindings has taken effect. It polls until the
// operator's permission to list Secrets in the namespace equals the want argument.
func (e *Env) waitForPermissions(ctx context.Context, namespace string, want bool) error {
	return wait.PollUntilContextTimeout(ctx, pollInterval, waitTimeout, true, func(ctx context.Context) (bool, error) {
		review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
			User:               operatorName,
			ResourceAttributes: &authorizationv1.ResourceAttributes{Namespace: namespace, Verb: "list", Resource: "secrets"},
		}}
		err := e.Admin.Create(ctx, review)
		return review.Status.Allowed == want, err
	})
}

func roleRef(kind, name string) rbacv1.RoleRef {
	return rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: kind, Name: name}
}

func user(name string) []rbacv1.Subject {
	return []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: name}}
}

func readManifest(into any, path ...string) error {
	raw, err := os.ReadFile(Path(path...))
	if err != nil {
		return fmt.Errorf("read a manifest: %w", err)
	}
	if err = yaml.UnmarshalStrict(raw, into); err != nil {
		return fmt.Errorf("read %s: %w", Path(path...), err)
	}
	return nil
}
