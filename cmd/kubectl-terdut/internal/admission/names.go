package admission

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/agnivade/levenshtein"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// counterparts maps field names from Deployments, PersistentVolumeClaims and Compose files to the equivalent fields of
// the operator's resources.
var counterparts = map[string]string{
	"ingress": "route", "size": "storage", "entrypoint": "command", "readinessProbe": "healthCheck",
}

// optionalBlocks are the sections of an Application spec that enable a feature by being present. Users who are used to
// Helm charts may add an `enabled` field to them, which does not exist.
var optionalBlocks = []string{
	"spec.database", "spec.cache", "spec.queue", "spec.volume",
	"spec.route", "spec.scaling", "spec.migration", "spec.network", "spec.onCall",
}

// effects are warnings to print when the advice for an unknown field suggests a field that turns something off, such as
// spec.suspended. Other tools use similar names with a different meaning, so a user might follow the suggestion without
// expecting its effect. Entries are matched by the end of the field path.
var effects = []struct{ suffix, text string }{
	{"spec.suspended", "spec.suspended stops all pods. To keep the pods running and only stop the operator from " +
		"making changes, use kubectl terdut pause."},
	{"backup.enabled", "Setting backup.enabled to false turns off the backups."},
	{"metrics.enabled", "Setting metrics.enabled to false turns off the metrics and their alerts."},
}

// prometheusKeys maps the keys of a pasted Prometheus rule to advice for an entry of spec.observability.alerts.
var prometheusKeys = map[string]string{
	"alert":       "use the name field instead",
	"annotations": "write summary and description directly in the alert, and put links into description",
	"labels": "the operator sets the labels, so remove them. For critical severity, set urgent: true in an " +
		"Application that has the critical tier or spec.onCall",
	"severity": "for critical severity, set urgent: true in an Application that has the critical tier or " +
		"spec.onCall. All other alerts are warnings",
	"runbook_url": "put the link into description",
	"keep_firing_for": "this setting is not supported, so remove it. To keep the alert firing for longer, use a " +
		"longer range in expr",
	"record": "recording rules are not supported: use the recorded expression in the alert's expr",
	"rules":  "rule groups are not supported: list each rule directly under alerts",
}

// podKeys maps the keys of a pasted Deployment or Compose service that have no field of the same form to advice.
var podKeys = map[string]string{
	"volumes":      mountAdvice,
	"volumeMounts": mountAdvice,
	"initContainers": "list each init container under the sidecars of its process, such as spec.workload.sidecars, and " +
		"set runOnce: true. To change a database schema, use spec.migration instead",
	"template":   convertAdvice,
	"containers": convertAdvice,
	"selector":   convertAdvice,
	"lifecycle": "write the command of a preStop hook as the preStop of the workload or a worker, as in [sh, -c, " +
		"'sleep 5; nginx -s quit']. For only a sleep, set spec.workload.drainSeconds. Other hooks are not supported",
	"livenessProbe": "in healthCheck, set liveness: true, or livenessPath for another path. Set " +
		"healthCheck.livenessSeconds to the probe's periodSeconds times its failureThreshold",
	"startupProbe": "set healthCheck.startupSeconds to the probe's periodSeconds times its failureThreshold",
	"securityContext": "write runAsUser, runAsGroup and readOnlyRootFilesystem directly in the workload, another " +
		"process or a sidecar, and fsGroup in spec.workload. To drop all capabilities and require a user other than " +
		"root, set spec.workload.securityProfile: Restricted",
	"serviceAccountName": "the pods use a ServiceAccount with the Application's name, which the operator creates. " +
		"Move a cloud identity to spec.workload.serviceAccountAnnotations. For the Kubernetes API, bind your roles " +
		"to that account and set spec.workload.apiToken: true",
	"automountServiceAccountToken": "pods have no API token unless you set spec.workload.apiToken: true",
	"imagePullPolicy": "remove it, and give each release a new tag or digest. Pushing to the same tag restarts no " +
		"pods and runs no migration, and nodes may keep the old image",
}

// entryKeys maps the keys of a pasted Service port or volume to advice. Each key begins with the name of the list in
// whose entries it is written.
var entryKeys = map[string]string{
	"ports.port":       portAdvice,
	"ports.targetPort": portAdvice,
	"mounts.defaultMode": `set mode to four octal digits in quotes, such as "0755". Kubernetes prints modes as decimal ` +
		`numbers, so its 420 is "0644", and 493 is "0755"`,
}

const portAdvice = "write a Service's targetPort as containerPort, and its port as servicePort, as in " +
	"{name: http, containerPort: 8080, servicePort: 80}"

const convertAdvice = "this field belongs to a Deployment. Describe its container in spec.workload, or turn the " +
	"whole Deployment into an Application with kubectl terdut convert"

const mountAdvice = "list each Secret, ConfigMap, existing claim or SecretProviderClass in spec.workload.mounts, as in " +
	"{path: /media, claim: media}. Use spec.workload.scratch for an emptyDir, and spec.volume for new storage"

// processBlock matches the path of an Application's spec, of one of its processes, and of a sidecar.
var processBlock = regexp.MustCompile(`^spec(\.(workload|migration|(workers|jobs)\[\d+\])(\.sidecars\[\d+\])?)?$`)

// processEntry matches the path of an entry in a list of a process or sidecar, and captures the name of the list.
var processEntry = regexp.MustCompile(`^spec\.(?:workload|migration|workers|jobs)\b.*\.(\w+)\[\d+\]$`)

// pastedFieldAdvice returns the advice for a field that comes from a Prometheus rule, a Deployment or a Service. It
// returns "" for any other field.
func pastedFieldAdvice(block *location, name string) string {
	if strings.Contains(block.path, ".observability.alerts[") {
		return prometheusKeys[name]
	}
	if describesPods(block) {
		return podKeys[name]
	}
	if match := processEntry.FindStringSubmatch(block.path); match != nil {
		return entryKeys[match[1]+"."+name]
	}
	return ""
}

// describesPods reports whether an object is a part of an Application into which users may paste the fields of a pod.
func describesPods(block *location) bool {
	isOtherKind := block.path == "spec" && !slices.Contains(fieldsOf(block), "workload")
	return processBlock.MatchString(block.path) && !isOtherKind
}

// unknownField returns the advice for a field that the schema of the enclosing object does not declare. It suggests
// fields that the user may have meant, and lists the valid fields.
func unknownField(block *location, name string) string {
	fields := fieldsOf(block)
	if first, rest, isPath := strings.Cut(name, "."); isPath && slices.Contains(fields, first) {
		return fmt.Sprintf("unknown field: a YAML key cannot be a dotted path. Write %s on its own line, and indent "+
			"%s below it", first, rest)
	}
	if name == "enabled" && slices.Contains(optionalBlocks, block.path) {
		return fmt.Sprintf("unknown field: %s is enabled whenever the block is present, so remove this line. To "+
			"disable it, remove the whole block, and use kubectl terdut plan to check what would be deleted", block.path)
	}
	if text := pastedFieldAdvice(block, name); text != "" {
		return "unknown field: " + text
	}
	near := counterparts[name]
	if !slices.Contains(fields, near) {
		near = nearest(name, fields)
	}
	meant := placesOf(block, name)
	accepts := "accepts"
	if near != "" {
		meant = slices.Insert(meant, 0, near)
		fields = slices.DeleteFunc(fields, func(field string) bool { return field == near })
		accepts = "also accepts"
	}
	text := "unknown field:"
	if len(meant) > 0 {
		text += fmt.Sprintf(" did you mean %s?", strings.Join(meant, " or "))
	}
	for _, effect := range effects {
		isSuggested := func(field string) bool {
			return strings.HasSuffix(field, effect.suffix) || strings.HasSuffix(block.path+"."+field, effect.suffix)
		}
		if slices.ContainsFunc(meant, isSuggested) {
			text += " " + effect.text
		}
	}
	if len(fields) > 0 {
		text += fmt.Sprintf(" %s %s %s", block.name(), accepts, strings.Join(fields, ", "))
	}
	return text
}

// fieldsOf returns the sorted names of the fields that users can set in an object. It omits the top-level status.
func fieldsOf(block *location) []string {
	fields := slices.Sorted(maps.Keys(block.schema.Properties))
	return slices.DeleteFunc(fields, func(field string) bool { return block.parent == nil && field == "status" })
}

// placesOf returns the paths at which a wrongly indented field would be valid. It looks in the objects directly below
// block, and lists those with the most fields first. If none of them declares the field, it looks in the enclosing
// objects.
func placesOf(block *location, name string) []string {
	has := func(l *location) bool { return slices.Contains(fieldsOf(l), name) }
	var inner []*location
	for _, field := range fieldsOf(block) {
		if l := block.field(field); has(l) {
			inner = append(inner, l)
		}
	}
	slices.SortStableFunc(inner, func(a, b *location) int { return cmp.Compare(len(b.schema.Properties), len(a.schema.Properties)) })
	var places []string
	for _, l := range inner {
		places = append(places, l.field(name).path)
	}
	for outer := block.parent; outer != nil && len(places) == 0; outer = outer.parent {
		// Do not suggest a field that the outer object already sets, such as the top-level `kind`.
		if has(outer) && outer.field(name).value == nil {
			places = append(places, outer.field(name).path)
		}
	}
	return places
}

// unknownKind returns the advice for a kind that does not exist in the manifest's API version.
func unknownKind(written schema.GroupVersionKind) string {
	versions := map[string]string{}
	for kind := range crdSchemas() {
		versions[kind.Kind] = kind.GroupVersion().String()
	}
	kinds := slices.Sorted(maps.Keys(versions))
	problem := fmt.Sprintf("this kind does not exist in %s", written.GroupVersion())
	if meant := nearest(written.Kind, kinds); meant != "" {
		return fmt.Sprintf("%s: did you mean kind %s with apiVersion %s?", problem, meant, versions[meant])
	}
	return fmt.Sprintf("%s. The operator supports %s", problem, strings.Join(kinds, ", "))
}

// nearest returns the name that the given word is most likely a misspelling of, or "" if no name is similar. A name is
// similar if at most about a third of its letters differ. It is also similar if one string contains the other, provided
// that both have at least three letters.
func nearest(word string, names []string) string {
	word = strings.ToLower(word)
	best := ""
	least := 0
	for _, name := range names {
		lower := strings.ToLower(name)
		edits := levenshtein.ComputeDistance(word, lower)
		overlaps := min(len(word), len(lower)) >= 3 && (strings.Contains(word, lower) || strings.Contains(lower, word))
		if (overlaps || edits <= (len(lower)+1)/3) && (best == "" || edits < least) {
			best = name
			least = edits
		}
	}
	return best
}
