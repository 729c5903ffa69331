package paging

import (
	"context"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// WarnOfSilentLevels adds a warning to a condition of an applied escalation rule for each level that pages nobody.
// No level is silent if there is a fallback topic, which then receives its pages.
func WarnOfSilentLevels(
	ctx context.Context, w *status.Writer, condition string, rule *v1alpha1.TerdutEscalationRule, at *terdut.Server,
) {
	if notify := notifySettings(at.Object); rule.Spec.FallbackTopic != "" || (notify != nil && notify.FallbackTopic != "") {
		return
	}
	silent, err := silentLevels(ctx, rule, at, w.Forced())
	// The cached lists may be older than a new rule, and than the shift or the topic that it relies on.
	if len(silent) > 0 && !w.IsApplied() {
		silent, err = silentLevels(ctx, rule, at, true)
	}
	if err != nil {
		w.Log(ctx, err, "find out whether each level has anybody to page")
	}
	w.Warn(condition, v1alpha1.ReasonNobodyToPage, silent...)
}

// silentLevels returns the warnings. They are hints, because topics and shifts cannot be corrected in a manifest.
func silentLevels(
	ctx context.Context, rule *v1alpha1.TerdutEscalationRule, at *terdut.Server, fresh bool,
) (silent []warning.Warning, err error) {
	users, err := at.Users(ctx, fresh)
	if err != nil {
		return nil, err
	}
	var shift terdut.Shift
	for i, level := range rule.Spec.Levels {
		targets := recipientsOfLevels(level)
		// The policy omits a level that has only unknown users.
		if targets.areGone(users) {
			continue
		}
		if targets.hasOnCall && !shift.IsKnown && targets.among(users, shift) != somebody {
			shift = at.OnCall(ctx, fresh)
		}
		if targets.among(users, shift) == nobody {
			silent = append(silent, warning.Hint("spec.levels[%d] pages nobody: %s. Correct this on the server, add "+
				"another target, or set spec.fallbackTopic", i, targets.whySilent(users, shift)))
		}
	}
	return silent, nil
}
