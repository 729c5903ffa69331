package render

import (
	"slices"

	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// renderConfiguration returns what the pods of all processes share.
func (r *renderer) renderConfiguration() []Child {
	app, workload := r.app, r.app.Spec.Workload
	if workload == nil {
		return nil
	}
	account := corev1ac.ServiceAccount(app.Name, app.Namespace).WithLabels(r.appLabels()).WithAnnotations(workload.ServiceAccountAnnotations).
		WithAutomountServiceAccountToken(false)
	if len(workload.ImagePullSecrets) == 0 {
		account.WithImagePullSecrets(localReferences(r.in.PullSecrets)...)
	}
	variables := r.renderConfigMap(app.Name, r.appVariables())
	variables.Object.(*corev1ac.ConfigMapApplyConfiguration).WithAnnotations(r.commandRecord())
	if !r.createsOwnSecret() {
		return []Child{{Ref: r.ref(ServiceAccount), Object: account}, variables}
	}
	// External Secrets needs no annotation: it takes over any Secret without a controller.
	secret := corev1ac.Secret(app.Name, app.Namespace).WithLabels(r.dataLabels()).
		WithAnnotations(map[string]string{annotationSealedSecrets: "true"})
	return []Child{
		{Ref: r.ref(Secret), Object: secret, Lifecycle: Once, SkipApply: r.awaitAnySavedData()},
		{Ref: r.ref(ServiceAccount), Object: account, Needs: []Ref{r.ref(Secret)}},
		variables,
	}
}

// appVariables returns the variables that describe the Application to its processes.
func (r *renderer) appVariables() map[string]string {
	return map[string]string{"APP_NAME": r.app.Name, "APP_TEAM": r.app.Spec.Team, "APP_TIER": string(r.app.Spec.Tier)}
}

// annotationSealedSecrets lets a SealedSecret take over a Secret that it has not created.
const annotationSealedSecrets = "sealedsecrets.bitnami.com/managed"

// createsOwnSecret reports whether the Secret with the name of the Application is still to be created. That happens once,
// so that people can delete it and create their own. The ServiceAccount comes after it, and so shows that it has existed.
func (r *renderer) createsOwnSecret() bool {
	if r.awaitSavedSecret(r.ref(Secret)) != nil { // the child says what the pods wait for
		return true
	}
	if r.in.Workload.Deployment != nil || slices.Contains(r.app.Status.Children, r.ref(ServiceAccount).String()) {
		return false
	}
	// An empty one would pass for the Secret that the pods wait for.
	requiresIt := func(u Use) bool { return u.Ref == r.ref(Secret) && u.Key == "" && !u.optional }
	return !r.ownSecretWasFilled() && !slices.ContainsFunc(workloadOf(r.app).Uses(), requiresIt)
}

// ownSecretIsFilled reports whether the Secret with the name of the Application has keys, or had them before it disappeared.
func (r *renderer) ownSecretIsFilled() bool {
	keys, exists := r.in.Keys[r.ref(Secret)]
	if exists && !r.isUnknown(r.ref(Secret)) {
		return len(keys) > 0
	}
	return r.ownSecretWasFilled()
}

func (r *renderer) ownSecretWasFilled() bool {
	return slices.ContainsFunc(r.keyAnnotations(), func(record map[string]string) bool { return record[v1alpha1.AnnotationSecretFilled] != "" })
}

// ownSecretIsOptional reports whether a kubelet may start a container while that Secret is missing.
func (r *renderer) ownSecretIsOptional(d defaults) bool {
	return d < defaults04 || !r.ownSecretIsFilled()
}

func (r *renderer) renderConfigMap(name string, data map[string]string) Child {
	return Child{Ref: Ref{ConfigMap, name}, Object: corev1ac.ConfigMap(name, r.app.Namespace).WithLabels(r.appLabels()).WithData(data)}
}
