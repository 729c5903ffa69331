// Package export implements `kubectl terdut export`. It reads the teams of an existing terdut-server, with their
// escalation policies, dead man's switches and integrations, and converts them into custom resources that adopt them.
//
// Applying an exported resource overwrites the corresponding object on the server. An object that could not be read
// correctly is therefore left out, instead of being exported with empty values.
package export

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/sync/semaphore"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/admission"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/parallel"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// Options specifies the terdut-server to read, and where the exported resources belong.
type Options struct {
	// URL is the address of the terdut-server.
	URL string
	// APIKey is the API key of an administrator of the terdut-server.
	APIKey string
	// Transport sends the requests. Defaults to http.DefaultTransport.
	Transport http.RoundTripper
	// Server is the TerdutServer resource that the exported teams refer to.
	Server v1alpha1.ServerRef
	// Namespace is the namespace of the exported resources.
	Namespace string
}

// Result is the outcome of an export.
type Result struct {
	// Objects are the exported custom resources. Each team is followed by the resources that belong to it.
	Objects []client.Object
	// Warnings explain what the user needs to know or do before applying the resources.
	Warnings []string
	// Incomplete joins an error for each object that was left out because one of its values could not be read. It is
	// nil if the export is complete.
	Incomplete error
}

// Exporter reads the teams of a terdut-server, and converts them into custom resources in one namespace.
type Exporter struct {
	api       *terdutapi.Client
	server    v1alpha1.ServerRef
	namespace string
	usernames map[int64]string
	taken     map[string]bool
	out       []client.Object

	throttle throttle
	// unknown lists the properties in the server's responses that the OpenAPI description does not declare.
	unknown []string
	// skipped contains a warning for each object that was left out although it could be read.
	skipped []string
	// unread joins an error for each object that was left out because one of its values could not be read.
	unread error
}

// New returns an Exporter. It returns an error if the URL is malformed. It does not contact the server.
func New(options Options) (*Exporter, error) {
	recorder := responseRecorder{next: cmp.Or(options.Transport, http.DefaultTransport)}
	clientOptions := []terdutapi.ClientOption{
		terdutapi.WithAPIKey(options.APIKey), terdutapi.WithHTTPClient(&http.Client{Transport: recorder}),
	}
	api, err := terdutapi.New(options.URL, clientOptions...) //nolint:forbidigo // a short interactive command, not the operator
	if err != nil {
		return nil, err
	}
	return &Exporter{
		api: api, server: options.Server, namespace: options.Namespace,
		usernames: map[int64]string{}, taken: map[string]bool{}, throttle: throttle{turn: semaphore.NewWeighted(1)},
	}, nil
}

// Run reads all teams from the server and converts them. It returns an error if a request fails. Call it only once.
func (e *Exporter) Run(ctx context.Context) (*Result, error) {
	if err := e.teams(ctx); err != nil {
		return nil, err
	}
	rejections, err := e.rejections(ctx)
	if err != nil {
		return nil, err
	}
	return &Result{Objects: e.out, Warnings: slices.Concat(e.warnings(), e.skipped, rejections), Incomplete: e.unread}, nil
}

// rejections returns a warning for each value in the exported resources that their CRDs would reject. The resources
// are exported anyway, so that the user can correct them.
func (e *Exporter) rejections(ctx context.Context) ([]string, error) {
	all, err := parallel.Map(e.out, func(o client.Object) (out []string, _ error) {
		fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(o)
		if err != nil {
			return nil, err
		}
		delete(fields, "status")
		key := resource.Key(o.GetObjectKind().GroupVersionKind().Kind, o.GetNamespace(), o.GetName())
		for _, invalid := range admission.Admit(ctx, &unstructured.Unstructured{Object: fields}) {
			out = append(out, fmt.Sprintf("the cluster will reject %s until you correct it: %s", key, admission.Describe(invalid)))
		}
		return out, nil
	})
	return slices.Concat(all...), err
}

// skipsReserved reports whether an object has one of the temporary names that the operator uses, and records a warning
// in that case. The CRDs do not allow these names.
func (e *Exporter) skipsReserved(name, object string) bool {
	if !transient.MatchString(name) {
		return false
	}
	e.skipped = append(e.skipped, object+" was not exported, because its name is reserved for objects that the operator is "+
		"creating or retiring. If it is yours, rename it on the server and export again")
	return true
}

// teams exports the teams on the terdut-server, together with the objects that belong to them. It skips teams that the
// operator is still creating or is retiring.
func (e *Exporter) teams(ctx context.Context) error {
	teams, err := read(ctx, &e.throttle, "ListTeams", e.api.ListTeams)
	if err != nil {
		return fmt.Errorf("list the teams: %w", err)
	}
	e.unknown = teams.Unknown
	users, err := read(ctx, &e.throttle, "ListUsers", e.api.ListUsers)
	if err != nil {
		return fmt.Errorf("list the users: %w", err)
	}
	for _, user := range users.value {
		e.usernames[user.ID] = user.Username
	}
	contents, err := parallel.Map(teams.value, func(team terdutapi.Team) (teamContent, error) { return e.readTeam(ctx, team) })
	if err != nil {
		return err
	}
	for i, team := range teams.value {
		if e.skipsReserved(team.Name, fmt.Sprintf("the team %q, with everything in it,", team.Name)) {
			continue
		}
		t := &v1alpha1.TerdutTeam{Spec: v1alpha1.TerdutTeamSpec{
			ServerRef: e.server, DisplayName: team.Name, DeletionPolicy: v1alpha1.DeletionOrphan,
		}}
		if team.MemberGroup != "" || team.OwnerGroup != "" {
			t.Spec.OIDC = &v1alpha1.TeamOIDC{MemberGroup: team.MemberGroup, OwnerGroup: team.OwnerGroup}
		}
		e.add("TerdutTeam", team.Name, t)
		e.team(contents[i], v1alpha1.LocalRef{Name: t.Name})
	}
	return nil
}

// escalation exports the escalation policy of a team as a TerdutEscalationRule, if the team has one.
func (e *Exporter) escalation(found response[*terdutapi.EscalationPolicy], team v1alpha1.LocalRef) {
	policy := found.value
	if policy == nil {
		return
	}
	// A missing property alone is harmless, because a server may omit empty values. If the response also has an unknown
	// property, the missing one was probably renamed, and its value would be lost.
	if len(found.Missing) > 0 && len(found.Unknown) > 0 {
		e.leaveOut("the escalation policy", team, found.Missing[0])
		return
	}
	if len(policy.Levels) == 0 {
		if policy.FallbackTopic != "" || policy.RepeatCount != 0 {
			e.skipped = append(e.skipped, fmt.Sprintf("the fallback topic and the repeat count of team %s were not exported, "+
				"because its escalation policy has no levels", team.Name))
		}
		return
	}
	r := &v1alpha1.TerdutEscalationRule{Spec: v1alpha1.TerdutEscalationRuleSpec{
		TeamRef: team, RepeatCount: int32(policy.RepeatCount), FallbackTopic: policy.FallbackTopic,
		DeletionPolicy: v1alpha1.DeletionOrphan,
	}}
	for _, from := range policy.Levels {
		level := v1alpha1.EscalationLevel{Timeout: v1alpha1.Duration(from.Timeout)}
		for _, target := range from.Targets {
			to := v1alpha1.EscalationTarget{Kind: v1alpha1.TargetKind(target.Kind)}
			if target.UserID != nil {
				to.Username = e.usernames[*target.UserID]
			}
			level.Targets = append(level.Targets, to)
		}
		r.Spec.Levels = append(r.Spec.Levels, level)
	}
	if value := unreadInRule(&r.Spec); value != "" {
		e.leaveOut("the escalation policy", team, value)
		return
	}
	e.add("TerdutEscalationRule", team.Name, r)
}

// team exports the escalation policy, the dead man's switches and the integrations of a team.
func (e *Exporter) team(content teamContent, team v1alpha1.LocalRef) {
	e.unknown = append(e.unknown, slices.Concat(content.policy.Unknown, content.switches.Unknown, content.integrations.Unknown)...)
	e.escalation(content.policy, team)
	for _, from := range content.switches.value {
		if e.skipsReserved(from.Name, fmt.Sprintf("the dead man's switch %q of team %s", from.Name, team.Name)) {
			continue
		}
		s := &v1alpha1.TerdutDeadmanSwitch{Spec: v1alpha1.TerdutDeadmanSwitchSpec{
			TeamRef: team, Name: from.Name, Matcher: from.Matcher, Timeout: v1alpha1.Duration(from.Timeout), Severity: from.Severity,
			DeletionPolicy: v1alpha1.DeletionOrphan,
		}}
		if value := unreadInSwitch(&s.Spec); value != "" {
			e.leaveOut(fmt.Sprintf("the dead man's switch %q", from.Name), team, value)
			continue
		}
		e.add("TerdutDeadmanSwitch", team.Name+"-"+from.Name, s)
	}
	for _, from := range content.integrations.value {
		if e.skipsReserved(from.Name, fmt.Sprintf("the integration %q of team %s", from.Name, team.Name)) {
			continue
		}
		if from.Kind == "" {
			e.leaveOut(fmt.Sprintf("the integration %q", from.Name), team, "its kind")
			continue
		}
		s := &v1alpha1.TerdutAlertSource{Spec: v1alpha1.TerdutAlertSourceSpec{
			TeamRef: team, Kind: v1alpha1.AlertSourceKind(from.Kind), Name: from.Name, DeletionPolicy: v1alpha1.DeletionOrphan,
		}}
		e.add("TerdutAlertSource", team.Name+"-"+from.Name, s)
		s.Spec.ExistingKeySecretRef = &v1alpha1.LocalRef{Name: s.Name + "-existing-key"}
	}
}

// warnings returns the warnings for the user. They explain what the exported resources need before they can adopt the
// existing objects on the server, and what happens when the resources are deleted.
func (e *Exporter) warnings() []string {
	var out []string
	if len(e.out) > 0 {
		out = append(out, "the manifests set deletionPolicy: Orphan, so deleting a resource leaves its object active "+
			"on the server. To have the object deleted too, change deletionPolicy to Delete once all resources are "+
			"Ready",
			"users, team members, on-call schedules, API keys and incidents have no custom resources, so they are not "+
				"exported. They remain on the server")
	}
	if len(e.unknown) > 0 {
		out = append(out, fmt.Sprintf("the server returned properties that this plugin version does not recognize: "+
			"%q. They are missing from the manifests, so applying the manifests may clear them. See "+
			"docs/on-call/real-server.md",
			slices.Compact(slices.Sorted(slices.Values(e.unknown)))))
	}
	if e.server.Namespace != "" && e.server.Namespace != e.namespace && len(e.out) > 0 {
		out = append(out, fmt.Sprintf("the teams are adopted only if spec.allowedTeams.adopt of %s includes the "+
			"namespace %s",
			resource.Key(resource.Server.Kind, e.server.Namespace, e.server.Name), e.namespace))
	}
	for _, o := range e.out {
		if s, ok := o.(*v1alpha1.TerdutAlertSource); ok {
			out = append(out, fmt.Sprintf("%s needs the URL and key of its integration, which cannot be read back "+
				"from the server. Copy them from the system that sends the alerts, and run:\n  kubectl -n %s create "+
				"secret generic %s --from-literal=url=URL --from-literal=key=KEY",
				resource.Key(resource.Source.Kind, s.Namespace, s.Name), s.Namespace, s.Spec.ExistingKeySecretRef.Name))
		}
	}
	return out
}

// transient matches the temporary names that the operator gives to objects on a terdut-server while it creates or
// retires them. These objects are not exported.
var transient = regexp.MustCompile(`^(new-[0-9a-f]{8}|retired-[0-9]+)$`)

var notInNames = regexp.MustCompile(`[^a-z0-9]+`)

// add sets the kind, namespace and name of o, and appends it to the exported resources. It converts name into a valid
// Kubernetes name, and adds a number if another resource of the same kind already has that name.
func (e *Exporter) add(kind, name string, o client.Object) {
	base := strings.Trim(notInNames.ReplaceAllString(strings.ToLower(name), "-"), "-")
	base = cmp.Or(strings.Trim(base[:min(len(base), 50)], "-"), "team")
	name = base
	for i := 2; e.taken[kind+name]; i++ {
		name = fmt.Sprintf("%s-%d", base, i)
	}
	e.taken[kind+name] = true
	o.GetObjectKind().SetGroupVersionKind(v1alpha1.SchemeGroupVersion.WithKind(kind))
	o.SetNamespace(e.namespace)
	o.SetName(name)
	e.out = append(e.out, o)
}
