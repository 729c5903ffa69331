package child

import (
	"time"

	"github.com/robfig/cron/v3"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// Random is the placeholder for a generated password or key in the values of a rendered Secret. The operator replaces
// it with random letters and digits when it creates the Secret.
const Random = "<password>"

// Child is a Kubernetes object that the operator should create for an Application, together with instructions on when
// and how to write it.
type Child struct {
	kinds.Ref
	// Object is the desired state of the Kubernetes object.
	Object runtime.ApplyConfiguration
	// Fallback is applied instead of Object if the installed CRD lacks a field that Object sets. It is nil for most
	// children.
	Fallback runtime.ApplyConfiguration
	// Condition is the type of the Application's status condition that reports on this child. It is empty for an
	// on-demand Backup, which is reported in status.backup instead.
	Condition string
	// Lifecycle determines how the object is updated and deleted.
	Lifecycle Lifecycle
	// Needs lists the other children that this child refers to by name or by selector. This child is applied only if
	// all of them exist and belong to the Application.
	Needs []kinds.Ref
	// After lists the other children that must be up to date before this child is applied. Unlike for Needs, it is not
	// enough that they exist. An example is the ConfigMap with the files that new pods mount.
	After []kinds.Ref
	// SkipApply, if not nil, is the reason why the child must not be applied in this reconcile. An existing object is
	// neither updated from Object nor pruned.
	SkipApply *status.Error
	// NotReady, if not nil, is a problem that is reported for the child but does not prevent it from being applied. For
	// example, a Deployment is rendered from an earlier revision because its new pods need a Secret that is missing.
	NotReady *status.Error
	// Obsolete is true if the existing object cannot be updated to the desired state, so that it must be deleted and
	// recreated.
	Obsolete bool
	// Stop is the reason why the child must not start pods, or empty if it may. The stop takes effect even while
	// SkipApply is set.
	Stop Stop
	// Undone is true if applying the child reverts a "kubectl rollout undo" that a user has run on the Deployment. The
	// apply then also removes the fields that this command restored.
	Undone bool
	// RandomLength is the length of the generated value that replaces [Random] in a Secret.
	RandomLength int
	// RandomFormat selects the alphabet of the generated value that replaces [Random]. The default is capital letters
	// and digits.
	RandomFormat v1alpha1.KeyFormat
	// Cause optionally explains why writing the child replaces the pods of a process, for example "release of revision
	// 2". It is included in the Event about the write.
	Cause string
	// Warnings describe where the rendered object differs from what the author of the Application may expect.
	Warnings []warning.Warning
}

// Stop is the reason why a child must not start pods. There is no value for a database cutover, because package cutover
// stops the processes itself. See [spec.IsStoppedForCutover].
type Stop string

const (
	// StopRequested means that the user has suspended the Application or set replicas to 0.
	StopRequested Stop = "requested"
	// StopForVolume prevents pods from mounting a PersistentVolumeClaim before the claim has been prepared.
	StopForVolume Stop = "volume"
	// StopNewRuns means that a scheduled job is suspended. A run that is already in progress continues.
	StopNewRuns Stop = "new runs"
)

// EndsPods reports whether the stop also terminates the running pods, in addition to preventing new ones.
func (s Stop) EndsPods() bool { return s != "" && s != StopNewRuns }

// StopIf returns cause if applies is true, and the empty Stop otherwise.
func StopIf(applies bool, cause Stop) Stop {
	if applies {
		return cause
	}
	return ""
}

// Lifecycle determines how the operator updates and deletes a child.
type Lifecycle int

const (
	// Owned children are kept in sync with their rendered state, and are pruned when they are no longer rendered.
	Owned Lifecycle = iota
	// Retained children store data. The operator preserves manual changes to them, because these may be repairs. Only
	// package retention deletes them.
	Retained
	// Once children are created if they are missing, but never updated.
	Once
)

// IsDisposable reports whether a child can be deleted without losing data or stopping a process. This is true for
// [Owned] children other than Deployments and CronJobs.
func IsDisposable(c Child) bool {
	return c.Lifecycle == Owned && c.Kind != kinds.Deployment && c.Kind != kinds.CronJob
}

// Custom returns a child for a custom resource of another operator, such as a CloudNativePG Cluster.
func Custom(app *v1alpha1.Application, ref kinds.Ref, metadata metav1.ObjectMeta, objectSpec any, needs ...kinds.Ref) Child {
	metadata.Namespace = app.Namespace
	metadata.Name = ref.Name
	return Child{Ref: ref, Object: apply.Custom(ref.Kind.GroupVersionKind, metadata, objectSpec), Needs: needs}
}

// OneShot returns a child for a custom resource that its controller acts on only once, such as a Backup. The subject
// parameter identifies the target of that action, for example the UID of a database. If the subject is not empty and
// the existing resource was created for a different subject, the resource is deleted and recreated. The annotations may
// be nil.
func OneShot[Spec, Status any](
	app *v1alpha1.Application, subject string, annotations map[string]string,
	existing *kinds.Object[Spec, Status], ref kinds.Ref, objectSpec any, needs ...kinds.Ref,
) Child {
	annotations = labels.Merge(annotations, labels.Set{spec.AnnotationMadeFor: subject})
	c := Custom(app, ref, metav1.ObjectMeta{Labels: Labels(app), Annotations: annotations}, objectSpec, needs...)
	c.Obsolete = existing != nil && subject != "" && existing.Annotations[spec.AnnotationMadeFor] != subject
	return c
}

// beforeLeapDay is the start time for checking whether a schedule ever matches. The cron library searches five years
// ahead, and the five years after this time contain every possible date, including February 29.
var beforeLeapDay = time.Date(2000, time.January, 1, 0, 0, 0, 0, time.UTC)

// CheckSchedule validates a cron schedule, and sets SkipApply if it cannot be parsed. A schedule that never matches,
// such as February 30, only causes a warning, because that is also the usual way to write "never".
func (c *Child) CheckSchedule(field, schedule string) {
	switch parsed, err := cron.ParseStandard(schedule); {
	case err != nil:
		c.SkipApply = status.Stalled("", v1alpha1.ReasonInvalid,
			"spec.%s.schedule is not valid: %v. If a range wraps around, split it into two ranges, such as 22-23,0-6",
			field, err)
	case parsed.Next(beforeLeapDay).IsZero():
		c.Warnings = append(c.Warnings, warning.Hint(
			"spec.%s.schedule does not match any date, so it never runs. Check its day and month", field))
	}
}
