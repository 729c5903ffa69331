package database

import (
	"cmp"
	_ "embed"
	"fmt"
	"slices"
	"strconv"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	batchv1ac "k8s.io/client-go/applyconfigurations/batch/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/staging"
)

// CloudNativePG creates the service's database and its owner if restored data lacks them, so a restore with the wrong
// names would be healthy and empty. The operator has no SQL client, so a Job checks the data before anything uses it.
// The same Job checks the source of an import before it is cloned.

//go:embed check.sh
var checkScript string

// exitRejected is the exit code of checkScript for a result that another attempt would not change.
const exitRejected = 3

// Check is the state of the Job that checks restored data, or the source of an import. It is empty unless such a check
// is needed.
type Check struct {
	// Subject is the Cluster that the Job connects to. It is nil while the Job cannot run.
	Subject *cnpg.Cluster
	// Names are the database and the owner that the Job expects.
	Names cnpg.Names
	// StaleLogin is the generated credentials Secret if it still has the names from before a correction.
	StaleLogin *corev1.Secret
	// Job is nil if no Job exists for this subject and these names.
	Job *batchv1.Job
	// Attempts are the pods of the Job.
	Attempts []corev1.Pod
}

func checkRef(app *v1alpha1.Application) kinds.Ref {
	return kinds.Job.Named(spec.Database(app).Name + ".check")
}

// digest identifies everything that the result of the check depends on.
func (c *Check) digest(app *v1alpha1.Application) string {
	return spec.Digest(fmt.Appendln(nil, c.Subject.UID, c.Names, app.Spec.Database.AdditionalDatabases))
}

// hasPassed reports whether the Job has accepted the data of the given Cluster, or the user has.
func (c *Check) hasPassed(app *v1alpha1.Application, cluster *cnpg.Cluster) bool {
	return live.JobCondition(c.Job, batchv1.JobComplete) != nil || guard.AcceptsEmpty(app, cluster.UID)
}

// findings returns what the Job's newest attempt has reported, or nil if no attempt has reported anything.
func (c *Check) findings() (found map[string][]string) {
	attempts := slices.SortedFunc(slices.Values(c.Attempts), func(a, b corev1.Pod) int {
		return a.CreationTimestamp.Compare(b.CreationTimestamp.Time)
	})
	for i := range attempts {
		for _, container := range attempts[i].Status.ContainerStatuses {
			if ended := container.State.Terminated; ended != nil && ended.Message != "" && container.Name == "postgres" {
				found = parseFindings(ended.Message)
			}
		}
	}
	return found
}

func parseFindings(result string) map[string][]string {
	found := map[string][]string{}
	for line := range strings.Lines(result) {
		key, value, _ := strings.Cut(strings.TrimSpace(line), "=")
		found[key] = append(found[key], value)
	}
	return found
}

// checkAnnotations returns the annotation that keeps everything from using a restored database until it is checked. A
// restore needs no check if its archive comes from a database in this namespace that has been ready with the same names.
func checkAnnotations(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) map[string]string {
	isUnchecked := cnpg.IsUnchecked(snap.Database) && !facts.Check.hasPassed(app, snap.Database)
	if snap.Database == nil && facts.Origin != nil {
		isUnchecked = facts.Origin.Status == nil || wantedNames(app, snap, facts) != facts.Origin.names()
	}
	if !isUnchecked {
		return nil
	}
	return map[string]string{cnpg.AnnotationUnchecked: "true"}
}

// renderCheck returns the Job that runs checkScript.
func renderCheck(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) []child.Child {
	check := &facts.Check
	if check.Subject == nil || app.Spec.Suspended {
		return nil
	}
	template := staging.HelperPod(app, check.Subject, checkContainer(app, facts)).
		// The NetworkPolicy of an isolated database admits pods with this label.
		WithLabels(map[string]string{v1alpha1.LabelProcessOf: app.Name})
	template.Spec.WithTerminationGracePeriodSeconds(1) // the shell does not forward SIGTERM
	child.InheritReadOnlyRoot(app, template.Spec)
	isRejected := batchv1ac.PodFailurePolicyRule().WithAction(batchv1.PodFailurePolicyActionFailJob).
		WithOnExitCodes(batchv1ac.PodFailurePolicyOnExitCodesRequirement().WithContainerName("postgres").
			WithOperator(batchv1.PodFailurePolicyOnExitCodesOpIn).WithValues(exitRejected))
	ref := checkRef(app)
	job := batchv1ac.Job(ref.Name, app.Namespace).
		WithLabels(child.LabelsOf(app, template.Labels[v1alpha1.LabelApplication])).
		WithAnnotations(map[string]string{spec.AnnotationMadeFor: check.digest(app)}).
		WithAnnotations(live.RetryAnnotations(app)).
		WithSpec(batchv1ac.JobSpec().WithPodFailurePolicy(child.IgnoreEvictions().WithRules(isRejected)).WithTemplate(template))

	existing := snap.Owned(ref)
	// A retry also repeats a check that has passed, which updates the list of what an import loses.
	isObsolete := existing != nil && (check.Job == nil || snap.RetriesAttempt(app, existing.GetAnnotations()))
	return []child.Child{{Ref: ref, Object: job, Lifecycle: child.Once, Obsolete: isObsolete}}
}

func checkContainer(app *v1alpha1.Application, facts *Facts) *corev1ac.ContainerApplyConfiguration {
	subject := facts.Check.Subject
	login := cnpg.LoginSecret(subject)
	if facts.Source != nil {
		login = cmp.Or(facts.Source.ownerSecret, login)
	}
	var declared []string
	for _, name := range app.Spec.Database.AdditionalDatabases {
		declared = append(declared, string(name))
	}
	restore := subject.Spec.RestoredFrom()
	isOwn := facts.Source == nil && restore != nil && isOwnArchive(app, restore.Archive)
	return corev1ac.Container().WithName("postgres").WithImage(staging.RunningImage(subject)).
		WithCommand("sh", "-c", child.Unexpanded(checkScript)).
		WithResources(checkResources(facts.LimitRanges)).
		WithEnv(
			child.LiteralEnv("PGHOST", subject.Name+"-rw"),
			child.LiteralEnv("PGDATABASE", facts.Check.Names.Database),
			child.SecretEnv("PGUSER", login, "username"),
			child.SecretEnv("PGPASSWORD", login, "password"),
			child.LiteralEnv("OWNER", facts.Check.Names.Owner),
			child.LiteralEnv("DECLARED", strings.Join(declared, " ")),
			child.LiteralEnv("FOREIGN", strconv.FormatBool(!isOwn)),
			child.LiteralEnv("RESULT", corev1.TerminationMessagePathDefault),
		)
}

// checkResources returns requests and limits of zero, so that a recovery does not fail on a full node or an exhausted
// ResourceQuota. The pod only runs a few fixed queries. A LimitRange with a minimum or a ratio rejects zero.
func checkResources(rules []corev1.LimitRangeItem) *corev1ac.ResourceRequirementsApplyConfiguration {
	rejectsZero := func(rule corev1.LimitRangeItem) bool {
		return rule.Type != corev1.LimitTypePersistentVolumeClaim && len(rule.Min)+len(rule.MaxLimitRequestRatio) > 0
	}
	if slices.ContainsFunc(rules, rejectsZero) {
		return child.ClientResources(rules, 1)
	}
	zero := corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("0"), corev1.ResourceMemory: resource.MustParse("0")}
	return corev1ac.ResourceRequirements().WithRequests(zero).WithLimits(zero)
}
