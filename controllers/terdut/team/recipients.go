package team

import (
	"context"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// topicRetry is the time between two reads of the users while a team reaches none of them. Nothing announces a new topic.
const topicRetry = time.Minute

// reachability says whom a page can reach.
type reachability int

const (
	// unknown means that it depends on the schedule, or on settings that the operator cannot see.
	unknown reachability = iota
	nobody
	somebody
)

// recipients are the targets of all levels of an escalation. A rule has the names of users, and a policy their IDs.
type recipients struct {
	usernames   []string
	userIDs     []int64
	hasOnCall   bool
	hasFallback bool
}

func recipientsOfRule(rule *v1alpha1.TerdutEscalationRule) recipients {
	out := recipients{hasFallback: rule.Spec.FallbackTopic != ""}
	for _, level := range rule.Spec.Levels {
		for _, target := range level.Targets {
			if target.Kind == v1alpha1.TargetUser {
				out.usernames = append(out.usernames, target.Username)
			} else {
				out.hasOnCall = true
			}
		}
	}
	return out
}

func recipientsOfPolicy(policy *terdutapi.EscalationPolicy) recipients {
	out := recipients{hasFallback: policy.FallbackTopic != ""}
	for _, level := range policy.Levels {
		for _, target := range level.Targets {
			if target.Kind == terdutapi.TargetUser {
				out.userIDs = append(out.userIDs, ptr.Deref(target.UserID, 0))
			} else {
				out.hasOnCall = true
			}
		}
	}
	return out
}

// reach finds out whether a recipient has an ntfy topic. It returns nobody only after a fresh read of the users, and then requeues.
func (r recipients) reach(ctx context.Context, w *status.Writer, at *access.Target) (reachability, error) {
	notify := notifySettings(at.Object)
	if notify == nil {
		return unknown, nil
	}
	if r.hasFallback || notify.FallbackTopic != "" {
		return somebody, nil
	}
	for _, fresh := range []bool{w.Forced(), true} {
		users, err := at.Users(ctx, fresh)
		if err != nil {
			return unknown, err
		}
		if reached := r.among(users); reached != nobody {
			return reached, nil
		}
	}
	w.RequeueAfter(topicRetry)
	return nobody, nil
}

// among looks for a recipient among the users with a topic. Any of them may be on call.
func (r recipients) among(users []terdutapi.User) reachability {
	reached := nobody
	for i := range users {
		switch user := &users[i]; {
		case user.NtfyTopic == "":
		case slices.Contains(r.usernames, user.Username), slices.Contains(r.userIDs, user.ID):
			return somebody
		case r.hasOnCall:
			reached = unknown
		}
	}
	return reached
}

// notifySettings returns where a server sends pages, or nil if its spec does not tell: the server is external, has arguments of
// its own, or gets a variable about ntfy from extraEnv.
func notifySettings(server *v1alpha1.TerdutServer) *v1alpha1.ServerNotify {
	isAboutNtfy := func(v v1alpha1.ServerEnvVar) bool { return strings.Contains(v.Name, "NTFY") }
	if server.Spec.External != nil || len(server.Spec.Args) > 0 || slices.ContainsFunc(server.Spec.ExtraEnv, isAboutNtfy) {
		return nil
	}
	return new(ptr.Deref(server.Spec.Notify, v1alpha1.ServerNotify{}))
}
