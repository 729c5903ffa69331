package apply

import (
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
)

func TestAddedWithKubectl(t *testing.T) {
	const (
		mark  = `"f:metadata":{"f:annotations":{"f:revision":{}}},`
		args  = `"f:containers":{"k:{\"name\":\"shop\"}":{"f:args":{}}}`
		image = `"f:containers":{"k:{\"name\":\"shop\"}":{"f:image":{}}}`
		url   = `"f:containers":{"k:{\"name\":\"shop\"}":{"f:env":{"k:{\"name\":\"URL\"}":{"f:value":{}}}}}`
		agent = `"f:containers":{"k:{\"name\":\"agent\"}":{".":{},"f:name":{}}}`
	)
	update := func(manager, metadata, pod string) metav1.ManagedFieldsEntry {
		return entry(manager, "Update", `{`+metadata+`"f:spec":{"f:template":{"f:spec":{`+pod+`}}}}`)
	}
	container := corev1ac.Container().WithName("shop").WithImage("shop:1").
		WithEnv(corev1ac.EnvVar().WithName("URL").WithValueFrom(corev1ac.EnvVarSource()))
	template := corev1ac.PodTemplateSpec().WithSpec(corev1ac.PodSpec().WithContainers(container))
	config := appsv1ac.Deployment("shop", "prod").WithSpec(appsv1ac.DeploymentSpec().WithTemplate(template))
	live := &appsv1.Deployment{}
	live.Spec.Template.Spec = corev1.PodSpec{
		DNSPolicy: corev1.DNSClusterFirst,
		Containers: []corev1.Container{
			{Name: "shop", Image: "shop:2", Args: []string{"debug"}, Env: []corev1.EnvVar{{Name: "URL", Value: "other"}}},
			{Name: "agent", Image: "agent:1"},
		},
	}
	for name, test := range map[string]struct {
		entry metav1.ManagedFieldsEntry
		want  string
	}{
		"a field":                       {update("kubectl-patch", "", args), "containers[name=shop].args"},
		"a container":                   {update("kubectl-edit", "", agent), "containers[name=agent]"},
		"a field of ours":               {update("kubectl-set", "", image), ""},
		"a value for our reference":     {update("kubectl-set", "", url), ""},
		"a list that is empty again":    {update("kubectl-edit", "", `"f:volumes":{}`), ""},
		"another controller":            {update("reloader", "", args), ""},
		"the defaults of a replacement": {update("kubectl-replace", "", `"f:dnsPolicy":{},"f:restartPolicy":{}`), ""},
		"an undo":                       {update("kubectl", mark, args), ""},
		"an undo within the revision":   {update("kubectl", "", args), "containers[name=shop].args"},
		"an edit of the mark":           {update("kubectl-edit", mark, args), "containers[name=shop].args"},
		"an undo in another's container": {
			update("kubectl", mark, strings.Replace(image, "shop", "agent", 1)), "containers[name=agent]",
		},
	} {
		live.ManagedFields = []metav1.ManagedFieldsEntry{update("injector", "", agent), test.entry}
		got := strings.Join(AddedWithKubectl(config, live, "revision"), " ")
		if strings.TrimPrefix(got, "spec.template.spec.") != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}

func TestUndoOverAddition(t *testing.T) {
	const (
		memory   = `"f:resources":{"f:limits":{"f:memory":{}}}`
		variable = `"f:env":{"k:{\"name\":\"MODE\"}":{"f:value":{}}}`
		key      = `"f:env":{".":{},"k:{\"name\":\"MODE\"}":{".":{},"f:name":{}}}`
		token    = `"k:{\"name\":\"TOKEN\"}":{".":{},"f:name":{}}`
	)
	inContainer := func(fields string) string {
		return `"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"shop\"}":{` + fields + `}}}}}`
	}
	template := corev1ac.PodTemplateSpec().WithSpec(corev1ac.PodSpec().WithContainers(corev1ac.Container().WithName("shop")))
	rendered := contentOf(appsv1ac.Deployment("shop", "prod").
		WithAnnotations(map[string]string{"revision": "2"}).
		WithSpec(appsv1ac.DeploymentSpec().WithTemplate(template)))
	for name, test := range map[string]struct{ manager, added, undone, want string }{
		"a limit": {"kubectl-set", `"f:resources":{"f:limits":{}}`, memory, ".resources.limits .resources.limits.memory"},
		"a variable beside an empty one": {
			"kubectl-set", strings.Replace(key, `".":{}`, `".":{},`+token, 1), variable,
			`.env[name="MODE"] .env[name="MODE"].name .env[name="MODE"].value`,
		},
		"the port of a probe": {
			"kubectl-edit", `"f:livenessProbe":{".":{},"f:tcpSocket":{},"f:periodSeconds":{}}`,
			`"f:livenessProbe":{"f:tcpSocket":{"f:port":{}}}`, "",
		},
		"the variable of a controller": {"injector", key, variable, ""},
	} {
		entries := []metav1.ManagedFieldsEntry{
			entry(test.manager, "Update", `{`+inContainer(test.added)+`}`),
			entry("kubectl", "Update", `{"f:metadata":{"f:annotations":{"f:revision":{}}},`+inContainer(test.undone)+`}`),
		}
		var removed []string
		for field := range undoneFields(entries, rendered, "revision").All() {
			removed = append(removed, strings.TrimPrefix(field.String(), `.spec.template.spec.containers[name="shop"]`))
		}
		slices.Sort(removed)
		if got := strings.Join(removed, " "); got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}
