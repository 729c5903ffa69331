//go:build integration

package install_test

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	stewardv1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// The namespaces that TestRules uses. The rule sets from the documentation select "shop" and "staging". strictRules
// selects "strict", and lenientRules selects every namespace.
const (
	shop    = "shop"
	staging = "staging"
	strict  = "strict"
	free    = "free"

	strictRules = `--set-json=modules.steward.rules.strict={"namespaceSelector":{"matchLabels":{"strict":"true"}},"action":"Deny",` +
		`"tiers":["development"],"priorityClasses":[],"domains":["example.com"],"allowWildcards":true,"gateways":["__NAMESPACE__/own"]}`
	lenientRules = `--set-json=modules.steward.rules.lenient={"namespaceSelector":{},"action":"Deny","maxManifest":"2Mi","maxStorage":"1Pi"}`
)

// compliant is an Application spec that the "teams" rule set allows in the "shop" namespace.
const compliant = `{team: shop, owner: shop, workload: {image: "ci.example.com/web:1", ports: [{name: http, containerPort: 80}],
  ` + proxy + `}, migration: {args: [migrate], ` + proxy + `}, workers: [{name: mail, ` + proxy + `}],
  jobs: [{name: tidy, schedule: "@daily", ` + proxy + `}]}`

const proxy = `sidecars: [{name: proxy, image: "ci.example.com/proxy:1"}]`

// TestRules installs the rules from docs/operate/rules.md, and then creates and updates Applications as a user with the
// edit role.
func TestRules(t *testing.T) {
	w := newWorld(t, "rules")
	page, err := os.ReadFile(root + "/docs/operate/rules.md")
	w.Expect(err).NotTo(HaveOccurred())
	values := filepath.Join(t.TempDir(), "values.yaml")
	w.Expect(os.WriteFile(values, regexp.MustCompile("(?s)```yaml\n(.*?)```").FindSubmatch(page)[1], 0o600)).To(Succeed())
	w.run("install", chart, "--create-namespace", "--values="+values, strictRules, lenientRules)
	defer w.run("uninstall")
	for _, name := range []string{shop, staging, strict, free} {
		w.Expect(admin.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}})).To(Succeed())
		w.Expect(admin.Create(t.Context(), &rbacv1.RoleBinding{
			ObjectMeta: metav1.ObjectMeta{Namespace: name, Name: "dana"},
			RoleRef:    rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: "edit"},
			Subjects:   []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: "dana"}},
		})).To(Succeed())
	}
	dana := w.as("dana")

	// This Application violates the rules. It is created before its namespace is labelled, so the rules do not apply
	// yet.
	older := w.application(shop, "older", `{tier: critical, database: {size: xlarge, storage: 100Ti}, cache: {size: large},
  route: {hostnames: ["*.example.com"], gateway: {namespace: other, name: theirs}},
  workload: {image: "other.example.com/web:9", priorityClassName: high, files: {/a: `+strings.Repeat("a", 300<<10)+`}}}`)
	older.SetFinalizers([]string{stewardv1alpha1.Domain + "/cleanup"})
	w.Eventually(func() error { return dana.Create(t.Context(), older) }).Should(Succeed(), "once her role is in force")
	w.Expect(dana.Create(t.Context(), w.application(staging, "older", "{}"))).To(Succeed())
	w.Expect(dana.Create(t.Context(), w.application(strict, "older", "{}"))).To(Succeed())
	w.kubectl("", "label namespace shop example.com/tenant=true")
	w.kubectl("", "label namespace staging example.com/stage=staging")
	w.kubectl("", "label namespace strict strict=true")
	for _, namespace := range []string{shop, strict} {
		probe := w.application(namespace, "probe", "{workload: {priorityClassName: high}}")
		w.Eventually(func() error { return dana.Create(t.Context(), probe.DeepCopy(), client.DryRunAll) }).
			Should(MatchError(ContainSubstring("breaks the rule")))
	}

	for _, step := range []struct {
		name string
		run  func(*world, client.Client)
	}{
		{"new Applications", rulesOnCreation},
		{"every image", rulesOnEveryImage},
		{"the storage that is rendered", rulesOnRenderedStorage},
		{"warnings", rulesWarn},
		{"older Applications", rulesOnChange},
	} {
		t.Run(step.name, func(t *testing.T) {
			step.run(&world{WithT: NewWithT(t), t: t, helm: w.helm, system: w.system, oncall: w.oncall}, dana)
		})
	}

	t.Run("a site without a Gateway", func(t *testing.T) {
		rulesWithoutGateway(&world{WithT: NewWithT(t), t: t, helm: w.helm, system: w.system, oncall: w.oncall}, dana)
	})

	operator := w.as("system:serviceaccount:" + w.system + ":" + release + "-steward")
	w.Expect(dana.Delete(t.Context(), older)).To(Succeed())
	w.Expect(operator.Patch(t.Context(), older, w.mergePatch("{metadata: {finalizers: null}}"))).To(Succeed())
	w.eventuallyGone(older)
	for _, namespace := range []string{staging, strict} {
		w.Expect(dana.DeleteAllOf(t.Context(), &stewardv1alpha1.Application{}, client.InNamespace(namespace))).To(Succeed())
	}
}

// application returns an Application whose spec is `compliant` with the given overrides. The workload is merged field
// by field, and all other top-level fields are replaced.
func (w *world) application(namespace, name, spec string) *unstructured.Unstructured {
	w.t.Helper()
	var base, changes map[string]any
	w.Expect(yaml.Unmarshal([]byte(compliant), &base)).To(Succeed())
	w.Expect(yaml.Unmarshal([]byte(spec), &changes)).To(Succeed())
	workload, _ := changes["workload"].(map[string]any)
	delete(changes, "workload")
	maps.Copy(base["workload"].(map[string]any), workload)
	maps.Copy(base, changes)
	app := &unstructured.Unstructured{Object: map[string]any{"spec": base}}
	app.SetGroupVersionKind(stewardv1alpha1.SchemeGroupVersion.WithKind("Application"))
	app.SetNamespace(namespace)
	app.SetName(name)
	return app
}

func (w *world) mergePatch(text string) client.Patch {
	w.t.Helper()
	patch, err := yaml.YAMLToJSON([]byte(text))
	w.Expect(err).NotTo(HaveOccurred())
	return client.RawPatch(types.MergePatchType, patch)
}

// expectVerdict expects err to contain `says`, or to be nil if `says` is empty.
func (w *world) expectVerdict(err error, says, request string) {
	w.t.Helper()
	if says == "" && err != nil || says != "" && !strings.Contains(fmt.Sprint(err), says) {
		w.t.Errorf("%.200s:\ngot %v\nwant %q", request, err, says)
	}
}

func rulesOnCreation(w *world, dana client.Client) {
	image := func(name string) string { return fmt.Sprintf("{workload: {image: %q}}", name) }
	route := func(fields string) string { return "{route: {hostnames: [shop.example.com], " + fields + "}}" }
	file := func(content string) string { return "{workload: {files: {/a: " + content + "}}}" }
	digest := "@sha256:" + strings.Repeat("0", 64)
	for _, test := range []struct{ namespace, spec, says string }{
		{shop, "{}", ""},
		{free, "{workload: {image: other.example.com/web}, database: {size: xlarge}}", ""},

		{shop, image("registry.example.com/shop/web:1"), ""},
		{shop, image("registry.example.com/shop" + digest), ""},
		{shop, image("nginx"), ""},
		{shop, image("library/nginx:1" + digest), ""},
		{shop, image("docker.io/nginx:1"), ""},
		{shop, image("index.docker.io/library/nginx:1"), ""},
		{shop, image("redis:8"), "Application shop/web breaks the rule teams.registries: spec.workload.image is redis:8. " +
			"Allowed: images from registry.example.com/shop, ci.example.com, docker.io/library/nginx"},
		{shop, image("nginx/nginx-ingress"), "teams.registries"},
		{shop, image("registry.example.com/shopping/web"), "teams.registries"},
		{shop, image("ci.example.com.example.org/web"), "teams.registries"},
		{shop, image("ci.example.com:5000/web"), "teams.registries"},
		{shop, image("ci.example.com"), "teams.registries"},
		{shop, "{workers: [{name: a}, {name: b, image: redis}]}", "spec.workers[b].image is redis"},
		{shop, "{workers: [{name: a, sidecars: [{name: a, image: nginx}, {name: b, image: redis}]}]}", "spec.workers[a].sidecars[b].image is redis"},
		{shop, mostContainers(), ""},

		{shop, "{route: {hostnames: [shop.example.com, www.shop.example.com]}}", ""},
		{shop, "{route: {hostnames: [shop.example.com, myshop.example.com]}}",
			"teams.domains: spec.route.hostnames contains myshop.example.com. Allowed: hostnames under shop.example.com, without wildcards"},
		{shop, `{route: {hostnames: ["*.shop.example.com"]}}`, "teams.domains"},
		{strict, `{tier: development, route: {hostnames: ["*.example.com"], gateway: {name: own}}}`, ""},
		{strict, `{tier: development, route: {hostnames: ["*.com"], gateway: {name: own}}}`, "strict.domains"},

		{shop, route("gateway: {namespace: infra, name: public}"), ""},
		{shop, route("gateway: {namespace: infra, name: internal}"), ""},
		{shop, route("gateway: {namespace: infra, name: internal}, listener: http"), ""},
		{shop, route("listener: http"), "teams.gateways: spec.route attaches to Gateway infra/public/http. Allowed: infra/public/https, infra/internal"},
		{shop, route("gateway: {name: internal}"), "attaches to Gateway shop/internal"},
		{shop, route(`gateway: {namespace: "", name: internal}`), "attaches to Gateway shop/internal"},
		{shop, route("gateway: {namespace: infra, name: internal-2}"), "teams.gateways"},
		{shop, route(`gateway: {name: "two\nlines"}`), "the Application breaks the rule teams.gateways. Allowed: infra/public/https"},
		{strict, "{tier: development, route: {hostnames: [example.com]}}", "attaches to Gateway infra/public/https. Allowed: strict/own"},

		{shop, route("ingressClass: traefik"), ""},
		{shop, route("ingressClass: traefik, listener: http, certificateIssuer: letsencrypt"), ""},
		{shop, route("ingressClass: traefik, certificateIssuer: none"), ""},
		{shop, route("ingressClass: admin"), "teams.ingressClasses: spec.route is an Ingress of class admin. Allowed: traefik"},
		{shop, route("ingressClass: traefik, certificateIssuer: root"),
			"teams.certificateIssuers: spec.route.certificateIssuer is root. Allowed: letsencrypt, none"},
		{strict, "{tier: development, route: {hostnames: [example.com], gateway: {name: own}, ingressClass: traefik}}", "Allowed: no Ingress"},

		{strict, "{tier: development}", ""},
		{strict, "{}", "strict.tiers: spec.tier is standard, the default. Allowed: development"},
		{strict, "{tier: critical}", "strict.tiers: spec.tier is critical."},

		{shop, "{workload: {priorityClassName: low}}", ""},
		{shop, "{workload: {priorityClassName: system-node-critical}}",
			"teams.priorityClasses: spec.workload.priorityClassName is system-node-critical. Allowed: low, no priorityClassName"},
		{shop, "{workers: [{name: a, priorityClassName: low}]}", ""},
		{shop, "{workers: [{name: a, priorityClassName: high}]}", "spec.workers[a].priorityClassName is high"},
		{shop, "{jobs: [{name: a, schedule: '@daily', priorityClassName: high}]}", "spec.jobs[a].priorityClassName is high"},
		{shop, "{migration: {args: [a], priorityClassName: high}}", "spec.migration.priorityClassName is high"},
		{strict, "{tier: development, workload: {priorityClassName: low}}", "Allowed: no priorityClassName"},

		{shop, "{database: {size: medium}, cache: {size: medium}, queue: {size: small}}", ""},
		{shop, "{database: {size: large}}", "teams.maxSize: spec.database.size is large. Allowed: at most medium"},
		{shop, "{cache: {size: xlarge}}", "spec.cache.size is xlarge"},
		{shop, "{tier: critical, queue: {size: large}}", "spec.queue.size is large, for 3 instances"},

		{shop, "{database: {storage: 50Gi}, cache: {}}", ""},
		{shop, "{tier: critical, database: {}, queue: {highAvailability: false}, cache: {storage: 10Gi}}", ""},
		{shop, "{tier: critical, database: {secretRef: {name: a}}, queue: {secretRef: {name: b}}, volume: {storage: 50Gi, paths: {a: /a}}}", ""},
		{shop, "{database: {storage: 51201Mi}}", "teams.maxStorage"},
		{shop, "{database: {storage: 26Gi, backup: {drill: {}}}}", "teams.maxStorage"},
		{shop, "{tier: critical, database: {storage: 20Gi}}",
			"Application shop/web breaks the rule teams.maxStorage: the requested storage is 3 x 20Gi for spec.database. Allowed: at most 50Gi in total"},
		{shop, "{database: {storage: 20Gi, highAvailability: true}}", "3 x 20Gi for spec.database"},
		{shop, "{cache: {storage: 20Gi, highAvailability: true}}", "3 x 20Gi for spec.cache"},
		{shop, "{database: {}, volume: {storage: 41Gi, paths: {a: /a}}}", "1 x 10Gi for spec.database and 1 x 41Gi for spec.volume"},

		{shop, file(strings.Repeat("a", 255<<10)), ""},
		{shop, file(strings.Repeat("a", 256<<10)), "teams.maxManifest: the size of the spec is 257Ki. Allowed: at most 256Ki"},
		{shop, file(strings.Repeat("ä", 128<<10)), "the size of the spec is 257Ki"},
		{shop, file(strings.Repeat("a", 1400<<10)), "the size of the spec is 1401Ki"},
		{shop, "{workload: {sidecars: [{name: a, image: nginx, files: {/a: " + strings.Repeat("a", 256<<10) + "}}]}}", "teams.maxManifest"},
		{shop, "{jobs: [{name: a, schedule: '@daily', env: [{name: A, value: " + strings.Repeat("a", 256<<10) + "}]}]}", "teams.maxManifest"},
		{shop, "{workload: {preStop: [" + strings.Repeat(strings.Repeat("a", 4096)+", ", 63) + strings.Repeat("a", 4096) + "]}}", "teams.maxManifest"},
	} {
		w.expectVerdict(dana.Create(w.t.Context(), w.application(test.namespace, "web", test.spec), client.DryRunAll), test.says, test.spec)
	}

	// The rules must be able to compute the size of a spec that sets every API field.
	content, err := os.ReadFile(root + "/test/integration/cel/testdata/application.yaml")
	w.Expect(err).NotTo(HaveOccurred())
	complete := &unstructured.Unstructured{}
	w.Expect(yaml.Unmarshal(content, &complete.Object)).To(Succeed())
	complete.SetNamespace(free)
	w.Expect(dana.Create(w.t.Context(), complete, client.DryRunAll)).To(Succeed())
}

// mostContainers returns a spec with the maximum number of workers, jobs and sidecars. Evaluating the rules for it must
// stay within the CEL cost budget.
func mostContainers() string {
	list := func(prefix string, count int, fields string) string {
		var items []string
		for i := range count {
			items = append(items, fmt.Sprintf("{name: %s%d, image: 'registry.example.com/shop/%[1]s%d:1', %s}", prefix, i, fields))
		}
		return "[" + strings.Join(items, ", ") + "]"
	}
	sidecars := "sidecars: " + list("s", 8, "args: [a]")
	return "{workers: " + list("w", 15, sidecars) + ", jobs: " + list("j", 16, "schedule: '@daily', "+sidecars) + "}"
}

// rulesOnEveryImage checks that an image from a disallowed registry is rejected in every API field with "image" in its
// name.
func rulesOnEveryImage(w *world, dana client.Client) {
	definition := &apiextensionsv1.CustomResourceDefinition{ObjectMeta: metav1.ObjectMeta{Name: "applications.platform.steward.sh"}}
	w.Expect(w.read(definition)).To(Succeed())
	paths := imageFields(definition.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"], []string{"spec"})
	w.Expect(paths).To(ContainElement([]string{"spec", "workers", "image"}))
	for _, path := range paths {
		app := w.application(shop, "web", "{}")
		parent := app.Object
		for _, field := range path[:len(path)-1] {
			child := parent[field]
			if list, isList := child.([]any); isList {
				child = list[0]
			}
			w.Expect(child).NotTo(BeNil(), "%v is new: check it in _steward_rules.tpl, and add %s to compliant", path, field)
			parent = child.(map[string]any)
		}
		parent[path[len(path)-1]] = "other.example.com/web"
		w.Expect(dana.Create(w.t.Context(), app, client.DryRunAll)).To(MatchError(ContainSubstring("teams.registries")), "%v", path)
	}
}

// imageFields recursively collects the paths of the schema fields that hold a container image.
func imageFields(schema apiextensionsv1.JSONSchemaProps, path []string) (paths [][]string) {
	switch {
	case schema.Items != nil:
		return imageFields(*schema.Items.Schema, path)
	case schema.AdditionalProperties != nil && schema.AdditionalProperties.Schema != nil:
		return imageFields(*schema.AdditionalProperties.Schema, path)
	}
	for name, property := range schema.Properties {
		field := append(slices.Clone(path), name)
		if strings.Contains(strings.ToLower(name), "image") && !strings.HasPrefix(name, "imagePull") {
			paths = append(paths, field)
		}
		paths = append(paths, imageFields(property, field)...)
	}
	return paths
}

// rulesOnRenderedStorage checks that the storage defaults duplicated in the chart's rules match the operator's rendered
// output for each tier.
func rulesOnRenderedStorage(w *world, dana client.Client) {
	for _, tier := range []string{"development", "standard", "critical"} {
		app := w.application(shop, "web", "{tier: "+tier+", database: {}, queue: {}, cache: {storage: 1Ti}}")
		manifest, err := yaml.Marshal(app.Object)
		w.Expect(err).NotTo(HaveOccurred())
		rendered := map[string]string{}
		for document := range strings.SplitSeq(w.command(plugin, string(manifest), "render -f -"), "---\n") {
			var child struct {
				Kind string
				Spec struct {
					Instances, Replicas  int
					Storage, Persistence struct{ Size, Storage string }
				}
			}
			if yaml.Unmarshal([]byte(document), &child) == nil {
				s := child.Spec
				rendered[child.Kind] = fmt.Sprintf("%d x %s", s.Instances+s.Replicas, s.Storage.Size+s.Persistence.Storage)
			}
		}
		says := rendered["Cluster"] + " for spec.database and " + rendered["RabbitmqCluster"] + " for spec.queue and 1 x 1Ti for spec.cache"
		w.Expect(dana.Create(w.t.Context(), app, client.DryRunAll)).To(MatchError(ContainSubstring("is " + says)))
	}
}

// kubectlAsDana runs kubectl on an object as the user "dana". It returns the output even if the command fails.
func (w *world) kubectlAsDana(o *unstructured.Unstructured, args ...string) string {
	w.t.Helper()
	manifest, err := o.MarshalJSON()
	w.Expect(err).NotTo(HaveOccurred())
	cmd := plane.Kubectl(w.t.Context(), append(args, "--as=dana", "--cache-dir="+w.helm.Home, "-f", "-")...)
	cmd.Stdin = strings.NewReader(string(manifest))
	output, _ := cmd.CombinedOutput() // the caller checks the output
	return string(output)
}

func rulesWarn(w *world, _ client.Client) {
	const warning = "breaks the rule staging.tiers: spec.tier is standard, the default. Allowed: development"
	output := w.kubectlAsDana(w.application(staging, "web", "{}"), "apply")
	w.Expect(output).To(And(HavePrefix("Warning: "), ContainSubstring("Application staging/web "+warning), ContainSubstring("web created")))

	// This dry run is the documented way to find violations in Applications that were created before a rule.
	older := w.application(staging, "older", "{}")
	w.Expect(w.read(older)).To(Succeed())
	w.Expect(w.kubectlAsDana(older, "create", "--dry-run=server")).To(ContainSubstring("Application staging/older " + warning))
}

func rulesOnChange(w *world, dana client.Client) {
	file := func(kib int) string { return "{spec: {workload: {files: {/a: " + strings.Repeat("a", kib<<10) + "}}}}" }
	for _, test := range []struct{ namespace, patch, says string }{
		{shop, "{spec: {suspended: true}}", ""},
		{shop, "{spec: {suspended: false}}", ""},
		{shop, `{metadata: {annotations: {platform.steward.sh/rollback: "from=2,id=a,to=1"}}}`, ""},
		{shop, "{spec: {workload: {replicas: 10}, scaling: {maxReplicas: 20}}}", ""},
		{shop, "{spec: {workload: {image: 'registry.example.com/shop/web:a-longer-name'}}}", ""},
		{shop, "{spec: {owner: ops}}", ""},
		{shop, "{spec: {database: {size: large}}}", ""},
		{shop, "{spec: {tier: standard}}", ""},
		{shop, "{spec: {migration: {image: 'other.example.com/web:9'}}}", ""},
		{shop, "{spec: {workload: {files: null}, route: {hostnames: [shop.example.com, '*.example.com'], listener: https}}}", ""},
		{shop, file(299), ""},
		{shop, file(301), "teams.maxManifest"},
		{shop, "{spec: {suspended: true, workload: {image: 'other.example.com/web:10'}}}", "teams.registries"},
		{shop, "{spec: {workload: {files: null, priorityClassName: higher}}}", "teams.priorityClasses"},
		{shop, "{spec: {workload: {files: null}, route: {hostnames: ['*.example.com', example.org]}}}", "contains example.org"},
		{shop, "{spec: {workload: {files: null}, route: {path: /login}}}", "contains *.example.com"},
		{shop, "{spec: {workload: {files: null}, route: {filters: [{group: traefik.io, kind: Middleware, name: office}]}}}", ""},
		{shop, "{spec: {workload: {files: null}, route: {gateway: {name: next}}}}", "attaches to Gateway other/next"},
		{shop, "{spec: {workload: {files: null}, route: {ingressClass: admin}}}", "teams.ingressClasses"},
		{shop, "{spec: {workload: {files: null}, route: {ingressClass: traefik, certificateIssuer: letsencrypt}}}", "contains *.example.com"},
		{shop, "{spec: {workload: {files: null}, cache: {size: xlarge}}}", "spec.cache.size is xlarge"},
		{shop, "{spec: {workload: {files: null}, cache: {highAvailability: true}}}", "spec.cache.size is large, for 3 instances"},
		{shop, "{spec: {database: {storage: 101Ti}}}", "teams.maxStorage"},
		{strict, "{spec: {owner: ops}}", ""},
		{strict, "{spec: {tier: critical}}", "strict.tiers"},
	} {
		err := dana.Patch(w.t.Context(), w.application(test.namespace, "older", "{}"), w.mergePatch(test.patch), client.DryRunAll)
		w.expectVerdict(err, test.says, test.patch)
	}
}

// rulesWithoutGateway changes the site settings so that routes default to an Ingress. The default ingress class and
// issuer are not allowed by the "teams" rule set.
func rulesWithoutGateway(w *world, dana client.Client) {
	w.run("upgrade", chart, "--reuse-values", "--set=modules.steward.site.gateway=",
		"--set=allowDropped={modules.steward.site.gateway}",
		"--set=modules.steward.site.ingressClass=site", "--set=modules.steward.site.certificateIssuer=site")
	create := func(fields string) error {
		app := w.application(shop, "web", "{route: {hostnames: [shop.example.com], "+fields+"}}")
		return dana.Create(w.t.Context(), app, client.DryRunAll)
	}
	w.Eventually(create).WithArguments("certificateIssuer: none").Should(MatchError(ContainSubstring("is an Ingress of class site")))
	w.Expect(create("ingressClass: traefik")).To(MatchError(ContainSubstring("spec.route.certificateIssuer is site")))
	w.Expect(create("gateway: {namespace: infra, name: internal}")).To(Succeed())
}
