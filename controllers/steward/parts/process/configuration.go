package process

import (
	"cmp"
	"slices"

	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

const (
	// annotationSealedSecrets lets a SealedSecret take over a Secret that it has not created.
	annotationSealedSecrets = "sealedsecrets.bitnami.com/managed"
	// defaultKeyLength is the number of characters of a generated key.
	defaultKeyLength = 64
)

// renderConfiguration returns the Secret, ServiceAccount and ConfigMap that the pods of all processes share.
func renderConfiguration(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) []child.Child {
	workload := app.Spec.Workload
	if workload == nil {
		return nil
	}
	account := corev1ac.ServiceAccount(app.Name, app.Namespace).
		WithLabels(child.Labels(app)).
		WithAnnotations(workload.ServiceAccountAnnotations).
		WithAutomountServiceAccountToken(false)
	if len(workload.ImagePullSecrets) == 0 {
		account.WithImagePullSecrets(child.LocalReferences(facts.PullSecrets)...)
	}
	variables := renderConfigMap(app, app.Name, appVariables(app))
	variables.Object.(*corev1ac.ConfigMapApplyConfiguration).WithAnnotations(commandAnnotations(app, snap))
	if !createsOwnSecret(app, snap) {
		return []child.Child{{Ref: kinds.ServiceAccount.Named(app.Name), Object: account}, variables}
	}
	// External Secrets needs no annotation: it takes over any Secret without a controller.
	secret := corev1ac.Secret(app.Name, app.Namespace).WithLabels(child.DataLabels(app)).
		WithAnnotations(map[string]string{annotationSealedSecrets: "true"})
	return []child.Child{
		{Ref: kinds.Secret.Named(app.Name), Object: secret, Lifecycle: child.Once, SkipApply: guard.AwaitAnySavedData(app, snap)},
		{Ref: kinds.ServiceAccount.Named(app.Name), Object: account, Needs: []kinds.Ref{kinds.Secret.Named(app.Name)}},
		variables,
	}
}

// appVariables returns the variables that describe the Application to its processes.
func appVariables(app *v1alpha1.Application) map[string]string {
	return map[string]string{"APP_NAME": app.Name, "APP_TEAM": app.Spec.Team, "APP_TIER": string(app.Spec.Tier)}
}

// createsOwnSecret reports whether the Secret with the name of the Application is still to be created. That happens once,
// so that people can delete it and create their own. The ServiceAccount comes after it, and so shows that it has existed.
func createsOwnSecret(app *v1alpha1.Application, snap *live.Snapshot) bool {
	if guard.AwaitSavedSecret(app, snap, kinds.Secret.Named(app.Name)) != nil { // the child says what the pods wait for
		return true
	}
	if snap.Workload.Deployment != nil || slices.Contains(app.Status.Children, kinds.ServiceAccount.Named(app.Name).String()) {
		return false
	}
	// An empty one would pass for the Secret that the pods wait for.
	requiresIt := func(u spec.Use) bool { return u.Ref == kinds.Secret.Named(app.Name) && u.Key == "" && !u.Optional }
	return !guard.OwnSecretWasFilled(app, snap) && !slices.ContainsFunc(spec.WorkloadOf(app).Uses(), requiresIt)
}

func renderConfigMap(app *v1alpha1.Application, name string, data map[string]string) child.Child {
	object := corev1ac.ConfigMap(name, app.Namespace).WithLabels(child.Labels(app)).WithData(data)
	return child.Child{Ref: kinds.ConfigMap.Named(name), Object: object}
}

// renderKeys returns a Secret for each generated key. It has no owner, because retained data may be encrypted with it.
func renderKeys(app *v1alpha1.Application, snap *live.Snapshot) (children []child.Child) {
	for _, key := range guard.GeneratedKeys(app, snap) {
		ref := spec.KeySecret(app, key)
		children = append(children, child.Child{
			Ref:          ref,
			Lifecycle:    child.Once,
			RandomLength: cmp.Or(int(key.Length), defaultKeyLength),
			RandomFormat: key.Format,
			SkipApply:    guard.CannotGenerate(app, snap, key),
			Object: corev1ac.Secret(ref.Name, app.Namespace).
				WithLabels(child.DataLabels(app)).
				WithStringData(map[string]string{key.Name: child.Random}),
		})
	}
	return children
}

// keySources returns the Secrets of the keys for envFrom, so that env can refer to them.
func keySources(app *v1alpha1.Application, snap *live.Snapshot) (sources []*corev1ac.EnvFromSourceApplyConfiguration) {
	for _, key := range guard.GeneratedKeys(app, snap) {
		secret := corev1ac.SecretEnvSource().WithName(spec.KeySecret(app, key).Name)
		sources = append(sources, corev1ac.EnvFromSource().WithSecretRef(secret))
	}
	return sources
}
