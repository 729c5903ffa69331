// Package promotion contains the rules for promoting an App to production through a pull request. It decides what the
// pull request contains, and what its outcome means for the App. The package does not use a client or read the clock.
// Package review makes the calls to Kubernetes and the Git server.
//
// A promotion has four steps, which are a good order for reading:
//  1. [Accept] validates a new request in spec.promotion, and returns the record for status.promotion.
//  2. [Propose] generates the files and the description of the pull request.
//  3. [Decide] records whether the pull request was merged or closed.
//  4. [Observe] derives the App's state and its Promotion condition.
//
// The "answers" are the App's purpose and data scopes, which reviewers approve together with the image. The "evidence"
// is a file that records the answers and the build. The App's "folder" in the repository contains the evidence and the
// manifest of the Application. The "base" is the branch that the pull request targets.
//
// Changes must preserve two invariants. The image and the answers are fixed when a request is accepted, so that a later
// build or edit cannot change what reviewers approve. Values that look like secrets must never be written to Git or to
// the pull request.
package promotion

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/gitprovider"
)

// reject returns an error that explains, in the Promotion condition, why a promotion cannot proceed.
func reject(reason, format string, args ...any) error {
	return status.Waiting(v1alpha1.ConditionPromotion, reason, format, args...)
}

func digest(value any) string {
	// Marshal cannot fail, because callers only pass plain data.
	text, _ := json.Marshal(value)
	return fmt.Sprintf("%x", sha256.Sum256(text))
}

// AnswersOf returns the purpose and the data scopes from an App's spec.
func AnswersOf(app *v1alpha1.App) v1alpha1.Answers {
	return v1alpha1.Answers{Purpose: app.Spec.Purpose, DataScopes: app.Spec.DataScopes}
}

// answersDigest returns a hash of an App's purpose and data scopes. The order of the data scopes does not affect it.
func answersDigest(a v1alpha1.Answers) string {
	a.DataScopes = slices.SortedFunc(slices.Values(a.DataScopes), func(x, y v1alpha1.DataScope) int { return cmp.Compare(x.Name, y.Name) })
	return digest(a)
}

// Path returns the path of an App's folder in the production repository.
func Path(app *v1alpha1.App, git *v1alpha1.Git) string {
	return strings.Trim(strings.ReplaceAll(git.Path, "__APP__", app.Name), "/")
}

// IsNew reports whether spec.promotion contains a request that the operator has not accepted yet. A request is new if
// its request value or its image differs from the one in the status.
func IsNew(app *v1alpha1.App) bool {
	want, last := app.Spec.Promotion, app.Status.Promotion
	return want != nil && (last == nil || last.Request != want.Request || last.DeclaredImage != want.Image)
}

// IsWanted reports whether the accepted promotion request is still valid. It becomes invalid if spec.promotion is
// removed, or if the App's purpose or data scopes change.
func IsWanted(app *v1alpha1.App) bool { return app.Spec.Promotion != nil && !answersChanged(app) }

// NeedsWithdrawal reports whether the App has an accepted promotion request that was not merged as proposed. Such a
// request may still have a branch or an open pull request on the Git server.
func NeedsWithdrawal(app *v1alpha1.App) bool {
	return app.Status.Promotion != nil && app.Status.Promotion.Decision != v1alpha1.Merged
}

func answersChanged(app *v1alpha1.App) bool {
	accepted := app.Status.Promotion.Answers
	return accepted != nil && answersDigest(*accepted) != answersDigest(AnswersOf(app))
}

// CheckClass returns an error if the AppClass does not configure a Git repository, which promotions require.
func CheckClass(class *v1alpha1.AppClass) error {
	if class.Spec.Git == nil {
		return reject(v1alpha1.ReasonNoRepository, "AppClass %s does not configure a Git repository for promotions. "+
			"Ask the platform team to add one", class.Name)
	}
	return nil
}

// Accept validates a new promotion request and returns the value for status.promotion. That value fixes the image, the
// purpose and the data scopes, so that later builds and edits do not change the request. Accept assumes that the spec
// has all fields that a promotion requires, which the CRD's validation guarantees.
func Accept(app *v1alpha1.App, class *v1alpha1.AppClass, now time.Time) (*v1alpha1.Promotion, error) {
	if err := checkExpiry(app, now); err != nil {
		return nil, err
	}
	want := app.Spec.Promotion
	snapshot, err := artifact(app, class)
	if err = cmp.Or(CheckClass(class), err); err != nil {
		return nil, err
	}
	return &v1alpha1.Promotion{
		Request: want.Request, RequestedBy: want.RequestedBy, RequestedAt: metav1.NewTime(now.Truncate(time.Second)),
		Snapshot: *snapshot, DeclaredImage: want.Image, Answers: new(AnswersOf(app.DeepCopy())),
		// Derive the branch name from the App's generation, which never repeats. A user can reuse an earlier value of
		// spec.promotion.request.
		Branch: fmt.Sprintf("promote/%s/%.12s", app.Name, digest([]any{app.UID, app.Generation})),
	}, nil
}

// artifact returns the build that a new request promotes. If spec.promotion.image is set, it returns that image,
// provided that the AppClass allows its registry. Otherwise it returns the App's latest build.
func artifact(app *v1alpha1.App, class *v1alpha1.AppClass) (*v1alpha1.Artifact, error) {
	if image := app.Spec.Promotion.Image; image != "" {
		registries := ptr.Deref(class.Spec.Production, v1alpha1.ProductionRules{}).Registries
		name := imageName(image)
		for _, registry := range registries {
			prefix := strings.ReplaceAll(registry, "__APP__", app.Name) + "/"
			// Require a slash, because a name without one refers to an image on Docker Hub even if it looks like a
			// registry host.
			if strings.Contains(name, "/") && strings.HasPrefix(name+"/", prefix) {
				return &v1alpha1.Artifact{Image: image}, nil
			}
		}
		return nil, reject(v1alpha1.ReasonImageNotAllowed,
			"spec.promotion.image is not from a registry that AppClass %s allows (production.registries: %s). Remove "+
				"spec.promotion.image, or ask the platform team to allow the registry",
			class.Name, cmp.Or(strings.Join(registries, ", "), "none"))
	}
	if c := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionBuild); c != nil && c.Reason == v1alpha1.ReasonResultsMissing {
		// The newest build lacks its results. Do not fall back to an older build, which the user did not intend to
		// promote.
		return nil, reject(v1alpha1.ReasonNoBuild, "%s", c.Message)
	}
	if app.Status.SandboxArtifact == nil {
		return nil, reject(v1alpha1.ReasonNoBuild,
			"there is no successful build that reports the results image, attestation-digest, prompt-hash and model. "+
				"Run a pipeline that the AppClass allows, or set spec.promotion.image")
	}
	return app.Status.SandboxArtifact, nil
}

// Verdict is the result of comparing a pull request with the changes that the operator proposed.
type Verdict struct {
	// Intact is true if the App's folder contains exactly the proposed change. For an open pull request, it also
	// requires that no files outside the folder are changed.
	Intact bool
	// OtherFiles lists the files outside the App's folder that a merged pull request also changed.
	OtherFiles []string
	// Conflict is true if the pull request is open and has a merge conflict in the App's folder.
	Conflict bool
}

// DescribeOthers returns text for a warning about additional files that were merged together with an intact promotion.
// It returns an empty string if there are none, if the pull request is not merged, or if the App's folder is not as
// proposed.
func DescribeOthers(pull gitprovider.PullRequest, verdict Verdict) string {
	names := verdict.OtherFiles
	if pull.Truncated {
		names = append([]string{"some that the Git server does not list"}, names...)
	}
	if pull.State != gitprovider.Merged || !verdict.Intact || len(names) == 0 {
		return ""
	}
	return "files that were not proposed: " + status.Shorten(strings.Join(names, ", "))
}

// Decide records the outcome of a pull request in the given Promotion. It returns an error if the pull request is still
// open and either contains changes that the operator did not propose or has a merge conflict.
func Decide(p *v1alpha1.Promotion, pull gitprovider.PullRequest, verdict Verdict) error {
	p.URL, p.Decision, p.DecidedBy, p.DecidedAt = cmp.Or(p.URL, pull.URL), "", pull.MergedBy, nil
	switch {
	case pull.State == gitprovider.Merged && verdict.Intact:
		p.Decision = v1alpha1.Merged
		// The warning is not appended twice, because Decide is not called again after the decision is Merged.
		if others := DescribeOthers(pull, verdict); others != "" {
			// room is how much of the existing warning is kept. The field is limited to 512 characters, and the longest
			// list of files needs the rest.
			const room = 170
			p.Warning = strings.TrimSpace(fmt.Sprintf("%.*s (with %s)", room, p.Warning, others))
		}
	case pull.State == gitprovider.Merged:
		p.Decision = v1alpha1.EvidenceChanged
	case pull.State == gitprovider.Closed:
		p.Decision = v1alpha1.Closed
	case !verdict.Intact:
		return reject(v1alpha1.ReasonEvidenceChanged,
			"the branch of %s contains changes that the operator did not propose. Remove them, or change "+
				"spec.promotion.request to open a new pull request", p.URL)
	case verdict.Conflict:
		return reject(v1alpha1.ReasonMergeConflict,
			"%s cannot be merged, because %s has changed on the base branch. %s", p.URL, p.Path, newRequestAdvice)
	}
	if p.Decision != "" && pull.EndedAt != nil {
		p.DecidedAt = new(metav1.NewTime(pull.EndedAt.Truncate(time.Second)))
	}
	return nil
}

// AddWarning appends a remark to status.promotion.warning, unless the warning already contains it. The warning is
// included in the Promotion condition, because the App's owner is not permitted to read the App's Events.
func AddWarning(p *v1alpha1.Promotion, remark string) {
	// maxLength is the CRD's length limit for the warning field.
	const maxLength = 512
	if !strings.Contains(p.Warning, remark) {
		p.Warning = fmt.Sprintf("%.*s", maxLength, strings.TrimSpace(p.Warning+" "+remark))
	}
}

// Observe computes status.state and the Promotion condition of an App from its recorded promotion.
func Observe(app *v1alpha1.App) (v1alpha1.State, metav1.Condition) {
	p := ptr.Deref(app.Status.Promotion, v1alpha1.Promotion{})
	wayOut := newRequestAdvice + " " + p.Warning
	switch {
	case p.URL == "":
		return v1alpha1.StateSandbox, notPromoted(v1alpha1.ReasonProgressing, "there is no pull request yet")
	case p.Decision == "":
		return v1alpha1.StateInReview, notPromoted(v1alpha1.ReasonInReview,
			"%s is waiting for review: %s %s", p.Snapshot.Image, p.URL, p.Warning)
	case p.Decision == v1alpha1.Merged:
		return observeMerged(app)
	case p.Decision == v1alpha1.EvidenceChanged:
		return v1alpha1.StateRejected, notPromoted(v1alpha1.ReasonEvidenceChanged,
			"the merged changes differ from those that the operator proposed. Review them in %s. %s",
			p.URL, newRequestAdvice)
	case answersChanged(app):
		return v1alpha1.StateRejected, notPromoted(v1alpha1.ReasonAnswersChanged,
			"%s is closed, and the App's purpose or dataScopes have changed since it was opened. %s", p.URL, wayOut)
	}
	return v1alpha1.StateRejected, notPromoted(v1alpha1.ReasonRejected, "the pull request was closed: %s. %s", p.URL, wayOut)
}

// observeMerged computes the state and the Promotion condition of an App whose pull request was merged. The App only
// counts as promoted while the base branch still contains the promoted image, and the approved purpose and data scopes
// still match the spec.
func observeMerged(app *v1alpha1.App) (v1alpha1.State, metav1.Condition) {
	p := app.Status.Promotion
	// status.production is nil if operator version 0.2 recorded the merge and the base branch has not been read since.
	// There is nothing to compare with in that case.
	if inGit := app.Status.Production; inGit != nil {
		switch {
		case inGit.Image != p.Snapshot.Image:
			return v1alpha1.StateSandbox, notPromoted(v1alpha1.ReasonProductionChanged,
				"the base branch of the production repository contains %s instead of the promoted image %s. %s",
				cmp.Or(inGit.Image, "no image"), p.Snapshot.Image, newRequestAdvice)
		case inGit.AnswersDigest != answersDigest(AnswersOf(app)) || answersChanged(app):
			return v1alpha1.StateSandbox, notPromoted(v1alpha1.ReasonAnswersChanged,
				"%s was merged with a purpose or dataScopes that differ from the App's current spec. %s",
				inGit.Image, newRequestAdvice)
		}
	}
	message := fmt.Sprintf("%s was merged by %s %s", p.Snapshot.Image, p.DecidedBy, p.Warning)
	return v1alpha1.StatePromoted, status.True(v1alpha1.ConditionPromotion, v1alpha1.ReasonPromoted, strings.TrimSpace(message))
}

const newRequestAdvice = "To request a new promotion, change spec.promotion.request"

func notPromoted(reason, format string, args ...any) metav1.Condition {
	return status.False(v1alpha1.ConditionPromotion, reason, strings.TrimSpace(fmt.Sprintf(format, args...)))
}
