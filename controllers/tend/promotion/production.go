package promotion

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
)

// The functions in this file treat an Application's spec as a generic tree instead of a Go type, so that their rules
// also cover fields that are added to the API later.

// values is a flattened Application spec. It maps the path of each field, such as workload.env[DEBUG].value, to its
// value as a string.
type values map[string]string

// walk calls visit for each leaf of a decoded JSON tree, and replaces the leaf with the result. An empty object counts
// as a leaf. In the paths passed to visit, a list item is identified by its name, or by its index if it has no name.
func walk(field string, node any, visit func(field string, value any) any) any {
	switch node := node.(type) {
	case map[string]any:
		for key, item := range node {
			node[key] = walk(strings.TrimPrefix(field+"."+key, "."), item, visit)
		}
		if len(node) > 0 {
			return node
		}
	case []any:
		for i, item := range node {
			object, _ := item.(map[string]any)
			node[i] = walk(fmt.Sprintf("%s[%v]", field, cmp.Or[any](object["name"], i)), item, visit)
		}
		return node
	}
	return visit(field, node)
}

func valuesOf(application *unstructured.Unstructured) values {
	all := values{}
	walk("", application.Object["spec"], func(field string, value any) any {
		// Numbers parsed from a file are float64, while the API server's client returns integers. Format both in the
		// same way, so that they can be compared.
		if number, ok := value.(float64); ok {
			all[field] = strconv.FormatFloat(number, 'f', -1, 64)
		} else if value != nil {
			all[field] = fmt.Sprint(value)
		}
		return value
	})
	return all
}

// quotedFields lists the fields that may be written as integers in a sandbox, but are committed to Git as strings.
// Production may run an older operator version, and all versions accept strings.
var quotedFields = []string{"database.version", "observability.objectives.availability"}

// productionNamespace returns the namespace in which an App's Application runs in production. It returns an empty
// string for an AppClass that was stored before git.namespace was required.
func productionNamespace(class *v1alpha1.AppClass, app string) string {
	return strings.ReplaceAll(class.Spec.Git.Namespace, "__APP__", app)
}

// forProduction returns a copy of a sandbox's Application that is adapted for production. It uses the production
// namespace and applies the AppClass's replacements. It also changes each deletionPolicy of Delete to Retain, and
// removes the development tier and the suspended and restore fields.
func forProduction(source *unstructured.Unstructured, class *v1alpha1.AppClass) *unstructured.Unstructured {
	replacements := slices.Clone(ptr.Deref(class.Spec.Production, v1alpha1.ProductionRules{}).Replacements)
	namespace := productionNamespace(class, source.GetName())
	if namespace != "" {
		replacements = append(replacements, v1alpha1.Replacement{From: "." + source.GetNamespace() + ".svc", To: "." + namespace + ".svc"})
	}
	named := strings.NewReplacer("__APP__", source.GetName())
	spec := walk("", source.DeepCopy().Object["spec"], func(field string, value any) any {
		if slices.Contains(quotedFields, field) {
			value = fmt.Sprint(value)
		}
		for _, r := range replacements {
			if text, ok := value.(string); ok && strings.HasPrefix(field, r.Field) {
				value = strings.ReplaceAll(text, named.Replace(r.From), named.Replace(r.To))
			}
		}
		// This matches the deletionPolicy of any top-level section, such as the database or the volume.
		if _, key, _ := strings.Cut(field, "."); key == "deletionPolicy" && value == v1alpha1.Delete {
			return v1alpha1.Retain
		}
		return value
	})
	production := &unstructured.Unstructured{Object: map[string]any{"spec": spec}}
	production.SetGroupVersionKind(source.GroupVersionKind())
	production.SetName(source.GetName())
	production.SetNamespace(namespace)
	if valuesOf(production).isDevelopment() {
		unstructured.RemoveNestedField(production.Object, "spec", "tier")
	}
	unstructured.RemoveNestedField(production.Object, "spec", "suspended")
	unstructured.RemoveNestedField(production.Object, "spec", "database", "restore")
	unstructured.RemoveNestedField(production.Object, "spec", "volume", "restore")
	return production
}

const secretName = `(passw(or)?d|passphrase|[-_](pass|pwd)|secret|token|credentials?|key_base|(api|app|access|secret|private|master|encryption|signing|license)[-_]?key)`

var (
	// credential matches text that is recognizable as a secret in any context: a password in a URL, a private key, or a
	// token with a well-known format.
	credential = regexp.MustCompile(`://[^/\s:@]*:[^/\s@$][^/\s@]*@|PRIVATE KEY-----|\b(gh[pousr]_|github_pat_|glpat-|xox[abp]-|sk-|[sr]k_live_|AKIA|AIza|eyJ)[-\w]{16,}|hooks\.slack\.com/services/`)
	// assignment matches a "name=value" or "name: value" pair whose name suggests a secret, and captures the value.
	assignment = regexp.MustCompile(`(?i)` + secretName + `["']?[ \t]*[=:][ \t]*["']?(?P<value>[^\s"',;]+)`)
	// harmless matches values that are not secrets even if they are assigned to a secret-like name: references, paths,
	// URLs, flags and booleans.
	harmless = regexp.MustCompile(`(?i)^([$<{/]|--|https?://|(true|false|yes|no|on|off|null|0|1)$)`)
	variable = regexp.MustCompile(`\.env\[(.+)\]\.value$`)
	argument = regexp.MustCompile(`^(.+\.(?:args|command|preStop))\[(\d+)\]$`)
)

// isSecret reports whether the value of a field looks like a secret. It checks the value itself, and also the name of
// the environment variable or command-line flag that the value is assigned to.
func (v values) isSecret(field string) bool {
	text := v[field]
	if m := variable.FindStringSubmatch(field); m != nil {
		text += "\n" + m[1] + "=" + text
	} else if m = argument.FindStringSubmatch(field); m != nil {
		index, _ := strconv.Atoi(m[2])
		if previous := v[fmt.Sprintf("%s[%d]", m[1], index-1)]; strings.HasPrefix(previous, "-") {
			text += "\n" + previous + "=" + text
		}
	}
	return credential.MatchString(text) || slices.ContainsFunc(assignment.FindAllStringSubmatch(text, -1), func(m []string) bool {
		return !harmless.MatchString(m[assignment.SubexpIndex("value")])
	})
}

// sandboxNames returns a pattern that matches names which are only valid in a sandbox: sandbox namespaces, the
// sandbox's data ConfigMap, and the hostnames of the Application's route.
func (v values) sandboxNames() *regexp.Regexp {
	names := []string{v1alpha1.NamespaceName(""), v1alpha1.DataConfigMap}
	for field, value := range v {
		if strings.HasPrefix(field, "route.hostnames[") {
			names = append(names, `(^|[^-.\w])`+regexp.QuoteMeta(value))
		}
	}
	return regexp.MustCompile(strings.Join(names, "|"))
}

// checkPromotable returns an error if an Application must not be committed to Git for production. That is the case if
// it has no workload image, or if a field looks like a secret or refers to the sandbox. The error names the affected
// fields, but never includes their values.
func checkPromotable(source, production values) error {
	var secret, bound, problems []string
	names := source.sandboxNames()
	for _, field := range slices.Sorted(maps.Keys(production)) {
		if strings.HasSuffix(field, ".image") {
			continue
		}
		switch {
		case production.isSecret(field):
			secret = append(secret, field)
		case names.MatchString(production[field]):
			bound = append(bound, field)
		}
	}
	if production["workload.image"] == "" {
		problems = append(problems, "add a workload")
	}
	if len(secret) > 0 {
		problems = append(problems, "move the values that look like secrets into a Secret: "+strings.Join(secret, ", "))
	}
	if len(bound) > 0 {
		problems = append(problems,
			"remove the values that only work in the sandbox, or ask the platform team to add "+
				"production.replacements for them to the AppClass: "+
				strings.Join(bound, ", "))
	}
	if len(problems) == 0 {
		return nil
	}
	return reject(v1alpha1.ReasonNotPromotable, "the Application cannot be promoted to production. To fix this, %s",
		strings.Join(problems, "; "))
}

// references maps each kind of external object that an Application can refer to, such as a Secret, to a pattern for the
// fields that contain such a reference.
var references = map[string]*regexp.Regexp{
	"Secret": regexp.MustCompile(`\.(secretRef|secretKeyRef|imagePullSecrets\[.*\])\.name$|` +
		`^(workload|.*\.sidecars\[.*\])\.secretFiles\.|` + mountField + `secret$`),
	"ConfigMap":             regexp.MustCompile(`\.configMap(Key)?Ref\.name$|` + mountField + `configMap$`),
	"PersistentVolumeClaim": regexp.MustCompile(mountField + `claim$`),
	"SecretProviderClass":   regexp.MustCompile(mountField + `secretProviderClass$`),

	"Gateway":    regexp.MustCompile(`^route\.gateway\.name$`),
	"Listener":   regexp.MustCompile(`^route\.listener$`),
	"TerdutTeam": regexp.MustCompile(`^onCall\.teamRef\.name$`),

	"IngressClass":  regexp.MustCompile(`^route\.ingressClass$`),
	"ClusterIssuer": regexp.MustCompile(`^route\.certificateIssuer$`),
	"Route filter":  regexp.MustCompile(`^route\.filters\[.*\]\.name$`),
	"PriorityClass": regexp.MustCompile(processField + `priorityClassName$`),
}

// processField is a regular expression that matches the path prefix of a field in the workload, the migration, a worker
// or a job.
const processField = `^(?:workload|migration|(?:workers|jobs)\[[^]]*\])\.`

// mountField is a regular expression that matches the path prefix of a field in an entry of workload.mounts.
const mountField = `^workload\.mounts\[\d+\]\.`

var (
	nodeLabel         = regexp.MustCompile(processField + `nodeSelector\.(.+)$`)
	toleration        = regexp.MustCompile(processField + `tolerations\[\d+\]\.`)
	accountAnnotation = regexp.MustCompile(`^workload\.serviceAccountAnnotations\.(.+)$`)
)

// podRequirement returns a row for the pull request's description if the field sets a node selector, a toleration or a
// cloud identity. Reviewers need to check those settings, because they often differ between a sandbox and production.
// The boolean result is false for any other field.
func (v values) podRequirement(field string) ([2]string, bool) {
	if m := nodeLabel.FindStringSubmatch(field); m != nil {
		return [2]string{"Nodes with the label", m[1] + "=" + v[field]}, true
	}
	if prefix := toleration.FindString(field); prefix != "" {
		return [2]string{"Permission to tolerate", cmp.Or(v[prefix+"key"], "all taints")}, true
	}
	if m := accountAnnotation.FindStringSubmatch(field); m != nil {
		return [2]string{"Cloud identity", m[1] + "=" + v[field]}, true
	}
	return [2]string{}, false
}

// ownSecret returns a row for the pull request's description that lists the Secret with the same name as the
// Application. Every Application reads environment variables from that Secret without referring to it in its spec. The
// keys parameter lists the Secret's keys in the sandbox. If it is empty, no row is returned.
func ownSecret(application *unstructured.Unstructured, keys []string) [][2]string {
	if len(keys) == 0 {
		return nil
	}
	return [][2]string{{"Secret", application.GetName() + ", with the variables " + strings.Join(keys, ", ")}}
}

// requirements returns rows for the pull request's description that list what the Application depends on in production,
// such as its namespace, Secrets and access to images.
func requirements(application *unstructured.Unstructured) (rows [][2]string) {
	if namespace := application.GetNamespace(); namespace != "" {
		rows = append(rows, [2]string{"Namespace", namespace + ": if it is missing, add it outside of this branch"})
	}
	production := valuesOf(application)
	if production["route.certificateIssuer"] == "none" {
		delete(production, "route.certificateIssuer")
	}
	if production["workload.apiToken"] == "true" {
		rows = append(rows, [2]string{"Kubernetes API permissions for", "ServiceAccount " + application.GetName()})
	}
	for field, value := range production {
		for kind, pattern := range references {
			if pattern.MatchString(field) {
				rows = append(rows, [2]string{kind, value})
			}
		}
		if row, found := production.podRequirement(field); found {
			rows = append(rows, row)
		}
		if field == "workload.image" {
			rows = append(rows, [2]string{"Pull access to", imageName(value)})
		} else if strings.HasSuffix(field, ".image") && value != production["workload.image"] {
			rows = append(rows, [2]string{"Image without evidence", value})
		}
	}
	slices.SortFunc(rows, func(a, b [2]string) int { return slices.Compare(a[:], b[:]) })
	return slices.Compact(rows)
}

// differences returns rows for the pull request's description that list the fields in which the sandbox's Application
// differs from production's. It ignores the promoted image and spec.suspended. The rows do not include values, because
// the sandbox's values may be secret.
func differences(source, production *unstructured.Unstructured) (rows [][2]string) {
	if source == nil {
		return nil
	}
	a, b := valuesOf(source), valuesOf(production)
	for _, field := range sets.List(sets.KeySet(a).Union(sets.KeySet(b)).Delete("suspended")) {
		isPromotedImage := a[field] == a["workload.image"] && b[field] == b["workload.image"]
		if a[field] == b[field] || isPromotedImage {
			continue
		}
		switch {
		case b[field] == "":
			rows = append(rows, [2]string{"Only in the sandbox", field})
		case a[field] == "":
			rows = append(rows, [2]string{"Only in production", field})
		default:
			rows = append(rows, [2]string{"Another value", field})
		}
	}
	return rows
}
