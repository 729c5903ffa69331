package convert

import (
	"cmp"
	"context"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/yaml"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/admission"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/compare"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/manifest"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/operators"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/plan"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// verify formats the Application, renders that text as the render command does, and notes all differences.
func (d *draft) verify(ctx context.Context, emptyCluster *preview.Cluster) (err error) {
	if d.YAML, err = d.Application.format(); err != nil {
		return err
	}
	children, err := d.render(ctx, emptyCluster)
	if err != nil {
		return err
	}
	name := d.containerName(d.main.Name)
	kind := "Deployment"
	if d.original.CronJob != nil {
		kind = "CronJob"
	}
	comparison, err := compare.WithRendered(d.original, children, kind, name, d.configMap)
	if err != nil {
		return err
	}
	comparison.AddTo(&d.Notes)
	d.checkSelectors(comparison.After, children)
	d.checkPortNames(comparison.After)
	d.checkNames(children)
	return nil
}

// render returns the objects that the operator would create, and notes what would fail `render --strict=all`.
func (d *draft) render(ctx context.Context, emptyCluster *preview.Cluster) ([]preview.Change, error) {
	app := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(d.YAML), app); err != nil {
		return nil, err
	}
	app.SetNamespace(cmp.Or(app.GetNamespace(), d.in.namespace))
	const invalid = "The Application is rejected until you correct this: %s."
	for _, mistake := range admission.Admit(ctx, app) {
		d.Lose(invalid, admission.Describe(mistake))
	}
	settings := &operators.Settings{}
	settings.NoCluster = true
	if d.spec.Route != nil {
		settings.Site.RouteAnnotationKeys = slices.Collect(maps.Keys(d.spec.Route.Annotations))
	}
	children, err := plan.Children(ctx, emptyCluster, settings, nil, app)
	for _, mistake := range plan.Mistakes(children) {
		d.Lose(invalid, mistake)
	}
	warnings := manifest.Manifest{Unstructured: app}.Notes()
	for i := range children {
		warnings = append(warnings, children[i].Warnings...)
	}
	for _, w := range warning.Sort(warnings) {
		if w.Severity > warning.SeverityHint {
			d.Require("Correct this, which fails --strict=all: %s.", w.Text)
		}
	}
	return children, err
}

// checkSelectors notes the objects that select the original pods or their Service, and what becomes of them.
func (d *draft) checkSelectors(after *compare.Workload, children []preview.Change) {
	label := steward.LabelApplication + "=" + after.Template.Labels[steward.LabelApplication]
	hasBudget := slices.ContainsFunc(children, func(c preview.Change) bool { return c.Kind == "PodDisruptionBudget" })
	for _, match := range d.selectedBy(d.original.Template.Labels) {
		switch name, kind := nameOf(match.object), match.object.GetKind(); {
		case kind == "ServiceMonitor", kind == "Service", slices.Contains(d.With, name):
			continue
		case kind == "PodDisruptionBudget" && hasBudget:
			d.replace(match.object)
			d.Require("Delete %s, because a pod with two budgets cannot be evicted. The operator creates one "+
				"that allows one pod to be down.", name)
		case !match.Matches(labels.Set(after.Template.Labels)):
			d.Require("Make %s select %s too, because it would no longer select the pods.", name, label)
		}
	}
	for _, match := range d.monitors() {
		name := nameOf(match.object)
		if !slices.Contains(d.With, name) && after.Service != nil && !match.Matches(labels.Set(after.Service.Labels)) {
			d.Require("Make %s select %s, because the operator's Service has other labels.", name, label)
		}
	}
	for _, svc := range d.services {
		d.checkService(svc, after, label)
	}
}

// checkPortNames notes the kept routes that refer to a port of the Service by a name that it no longer has.
func (d *draft) checkPortNames(after *compare.Workload) {
	if d.spec.Route != nil || after.Service == nil {
		return
	}
	for _, route := range d.routes {
		for _, r := range route.rules {
			isSame := func(p corev1.ServicePort) bool { return p.Name == r.port.StrVal && after.Target(p) == d.target(r.port) }
			if r.service == d.name && r.port.StrVal != "" && !slices.ContainsFunc(after.Service.Spec.Ports, isSame) {
				d.Require("Refer to the Service's port %s by its number in %s, because the port has another name in a new "+
					"cluster.", r.port.StrVal, nameOf(route.object))
			}
		}
	}
}

// checkService notes whether a Service that the Application does not replace still reaches the pods.
func (d *draft) checkService(svc *service, after *compare.Workload, label string) {
	isRenamed := func(p corev1.ServicePort) bool { return d.original.Target(p) != after.Target(p) }
	switch {
	case svc == d.replaced():
		return
	case svc.Name == d.name && svc.Spec.ClusterIP == corev1.ClusterIPNone:
		d.replace(svc.object)
		d.Require("Delete the headless Service %s, whose name the operator needs for a Service with one address. If clients "+
			"must find single pods, keep it under another name, and make it select %s.", svc.Name, label)
	case svc.owner != nil && svc.owner != d.source && svc.owner.replaced() == svc:
		d.Lose("Service %s no longer sends requests to these pods, because it now belongs to Application %[1]s.", svc.Name)
	case slices.ContainsFunc(svc.Spec.Ports, isRenamed):
		d.Require("Keep Service %s, give its targetPorts as numbers, and make it select %s.", svc.Name, label)
	case !labels.SelectorFromSet(svc.Spec.Selector).Matches(labels.Set(after.Template.Labels)):
		d.Require("Keep Service %s, and make it select %s.", svc.Name, label)
	}
}

// checkNames notes the objects of the input that have a name which the operator uses.
func (d *draft) checkNames(children []preview.Change) {
	for i := range children {
		o := d.find(children[i].Kind, children[i].Name)
		isHandled := o == nil || o == d.Unstructured || slices.Contains(d.With, nameOf(o)) || o.GetKind() == "Secret" ||
			(o.GetKind() == "ConfigMap" && d.in.renames[d.in.keyOf(o)] != "")
		if !isHandled {
			d.Require("Rename %s, because the operator needs that name.", nameOf(o))
		}
	}
	isOwn := func(from corev1.EnvFromSource) bool {
		return from.SecretRef != nil && from.SecretRef.Name == d.name && from.Prefix == ""
	}
	if d.usesOwnSecret() && !slices.ContainsFunc(d.main.EnvFrom, isOwn) {
		d.Change("Every key of Secret %s becomes a variable of the main container, because it has the "+
			"Application's name.", d.name)
	}
}

// usesOwnSecret reports whether a Secret with the Application's name is in the input, or is used by the pods.
func (d *draft) usesOwnSecret() bool {
	found := d.find("Secret", d.name) != nil
	walk("", d.Object["spec"], func(field string, value map[string]any) {
		isReference := field == "secretRef" || field == "secretKeyRef"
		found = found || (isReference && value["name"] == d.name) || value["secretName"] == d.name
	})
	return found
}
