package render

import (
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
)

// configuration returns what the pods of all processes share.
func (r *renderer) configuration() []Child {
	app, spec := r.app, r.app.Spec.Workload
	if spec == nil {
		return nil
	}
	account := corev1ac.ServiceAccount(app.Name, app.Namespace).WithLabels(r.labels()).WithAnnotations(spec.ServiceAccountAnnotations).
		WithAutomountServiceAccountToken(false)
	if len(spec.ImagePullSecrets) == 0 {
		account.WithImagePullSecrets(references(r.in.PullSecrets)...)
	}
	children := []Child{
		{Ref: r.ref(ServiceAccount), Object: account},
		r.configMap(app.Name, map[string]string{"APP_NAME": app.Name, "APP_TEAM": app.Spec.Team, "APP_TIER": string(app.Spec.Tier)}),
	}
	// People fill this Secret. It is created only for a new spec, so that they can delete it and create their own.
	if app.Status.ObservedGeneration != app.Generation && r.unrestoredData() == nil {
		children = append(children, Child{Ref: r.ref(Secret), Lifecycle: Once, Object: corev1ac.Secret(app.Name, app.Namespace).WithLabels(r.dataLabels())})
	}
	return children
}

func (r *renderer) configMap(name string, data map[string]string) Child {
	return Child{Ref: Ref{ConfigMap, name}, Object: corev1ac.ConfigMap(name, r.app.Namespace).WithLabels(r.labels()).WithData(data)}
}
