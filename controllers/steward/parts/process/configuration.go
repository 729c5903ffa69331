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
	// annotationSealedSecrets allows the Sealed Secrets controller to take over a Secret that it did not create.
	annotationSealedSecrets = "sealedsecrets.bitnami.com/managed"
	// defaultKeyLength is the default number of characters in a generated key.
	defaultKeyLength = 64
)

// renderConfiguration returns the ServiceAccount and the ConfigMap that the pods of all processes share. It also
// returns their shared Secret if that has yet to be created.
func renderConfiguration(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) []child.Child {
	if app.Spec.Workload == nil {
		return nil
	}
	account := renderAccount(app, facts)
	variables := renderConfigMap(app, app.Name, appVariables(app))
	variables.Object.(*corev1ac.ConfigMapApplyConfiguration).WithAnnotations(commandAnnotations(snap))
	if !createsOwnSecret(app, snap) {
		return []child.Child{{Ref: kinds.ServiceAccount.Named(app.Name), Object: account}, variables}
	}
	// The External Secrets operator does not need an annotation, because it takes over any Secret that has no
	// controller.
	secret := corev1ac.Secret(app.Name, app.Namespace).WithLabels(child.DataLabels(app)).
		WithAnnotations(map[string]string{annotationSealedSecrets: "true"})
	return []child.Child{
		{Ref: kinds.Secret.Named(app.Name), Object: secret, Lifecycle: child.Once, SkipApply: guard.AwaitAnySavedData(app, snap)},
		{Ref: kinds.ServiceAccount.Named(app.Name), Object: account, Needs: []kinds.Ref{kinds.Secret.Named(app.Name)}},
		variables,
	}
}

// renderAccount returns the Application's ServiceAccount. An adopted account keeps its token setting and its pull
// secrets, because other pods may depend on them. The Application's own pods override the token setting.
func renderAccount(app *v1alpha1.Application, facts *Facts) *corev1ac.ServiceAccountApplyConfiguration {
	workload := app.Spec.Workload
	account := corev1ac.ServiceAccount(app.Name, app.Namespace).
		WithLabels(child.Labels(app)).
		WithAnnotations(workload.ServiceAccountAnnotations)
	if facts.AdoptedAccount {
		return account
	}
	if len(workload.ImagePullSecrets) == 0 {
		account.WithImagePullSecrets(child.LocalReferences(facts.PullSecrets)...)
	}
	return account.WithAutomountServiceAccountToken(false)
}

// appVariables returns the environment variables that give each process the name, team and tier of its Application.
func appVariables(app *v1alpha1.Application) map[string]string {
	return map[string]string{"APP_NAME": app.Name, "APP_TEAM": app.Spec.Team, "APP_TIER": string(app.Spec.Tier)}
}

// createsOwnSecret reports whether the operator still has to create the empty Secret that is named after the
// Application. The Secret is created only once, so that users can delete it and create their own. The ServiceAccount is
// created after the Secret, so its presence in status.children proves that the Secret has existed.
func createsOwnSecret(app *v1alpha1.Application, snap *live.Snapshot) bool {
	// The Secrets Store CSI driver may be meant to create this Secret, and does not fill an existing one.
	if spec.MountsSecretStore(app) && spec.DeclaresOwnSecret(app) {
		return false
	}
	// The Secret may still be restored from a backup. Render it, so that the status reports that the pods are waiting
	// for it.
	if guard.AwaitSavedSecret(app, snap, kinds.Secret.Named(app.Name)) != nil {
		return true
	}
	if snap.Workload.Deployment != nil || slices.Contains(app.Status.Children, kinds.ServiceAccount.Named(app.Name).String()) {
		return false
	}
	// If the workload requires this Secret, do not create an empty one. The pods would start with it instead of waiting
	// for the user's Secret.
	requiresIt := func(u spec.Use) bool { return u.Ref == kinds.Secret.Named(app.Name) && u.Key == "" && !u.Optional }
	return !guard.OwnSecretWasFilled(app, snap) && !slices.ContainsFunc(spec.WorkloadOf(app).Uses(), requiresIt)
}

func renderConfigMap(app *v1alpha1.Application, name string, data map[string]string) child.Child {
	object := corev1ac.ConfigMap(name, app.Namespace).WithLabels(child.Labels(app)).WithData(data)
	return child.Child{Ref: kinds.ConfigMap.Named(name), Object: object}
}

// renderKeys returns a Secret for each key that the operator generates. These Secrets have no owner reference and
// outlive the Application, because data that is retained after its deletion may be encrypted with the keys.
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

// keySources returns an envFrom source for the Secret of each generated key. Using envFrom allows any variable in env
// to refer to a key.
func keySources(app *v1alpha1.Application, snap *live.Snapshot) (sources []*corev1ac.EnvFromSourceApplyConfiguration) {
	for _, key := range guard.GeneratedKeys(app, snap) {
		secret := corev1ac.SecretEnvSource().WithName(spec.KeySecret(app, key).Name)
		sources = append(sources, corev1ac.EnvFromSource().WithSecretRef(secret))
	}
	return sources
}
