# Each entry is a plausible bug that the tests must detect. Planting it replaces the text `old` with `new`. The old text
# must occur exactly once in the file, and should be inside one function, so that the bug needs no separate build.
# `foundBy` selects a test that detects the bug. `faults` lists regression faults as "scenario/fault": the suite always
# injects them, and each of them must detect the bug.
- name: record-not-saved
  what: An object is renamed before the status records it.
  file: controllers/terdut/remote/remote.go
  old: |-
    r.state.Rotated = r.desired.Rotate
    	r.Store(r.state)
    	return r.w.Save(ctx)
  new: |-
    r.state.Rotated = r.desired.Rotate
    	r.Store(r.state)
    	return nil
- name: unfinished-not-found
  what: An object whose creation was not answered is not found by its provisional name.
  file: controllers/terdut/remote/remote.go
  old: 'return o.Ours || (r.desired.Provisional != "" && o.Name == r.desired.Provisional)'
  new: 'return o.Ours'
- name: id-is-enough
  what: An object with the recorded ID counts as the recorded one, whenever it was created.
  file: controllers/terdut/remote/kind.go
  old: |-
    return SameTime(r.CreatedAt, o.CreatedAt)
  new: |-
    return true
- name: deletes-what-another-recorded
  what: A resource that is deleted takes along what an other resource has recorded, too.
  file: controllers/terdut/remote/delete.go
  old: 'if len(holders) > 0 {'
  new: 'if len(holders) > 99 {'
- name: finalizer-after-create
  what: The finalizer is added after the object was created.
  file: controllers/terdut/remote/remote.go
  old: |-
    if err := r.addFinalizer(ctx); err != nil {
    			return err
    		}
    		if err := step(ctx); err != nil {
    			return err
    		}
  new: |-
    if err := step(ctx); err != nil {
    			return err
    		}
    		if err := r.addFinalizer(ctx); err != nil {
    			return err
    		}
- name: retired-key-ended-at-once
  what: The key of an integration that was replaced ends at once, while others still use it.
  file: controllers/terdut/remote/remote.go
  old: 'return r.retiring == nil || !r.w.Now().Before(r.state.DeleteAfter)'
  new: 'return true'
- name: key-in-use-deleted
  what: When the key of a new integration could not be kept, the one in use is deleted.
  file: controllers/terdut/remote/remote.go
  old: 'case r.current.KeyLost && r.retiring != nil && r.retiring.Ours:'
  new: 'case r.current.KeyLost && r.retiring != nil && r.retiring.Ours && r.retiring.ID == 0:'
  foundBy: KeyInUseOutlastsFailedRotation
- name: list-from-the-cache
  what: What to do is decided from the list of the last resync.
  file: controllers/terdut/remote/remote.go
  old: |-
    if err := r.look(ctx, true); err != nil {
    		return err
    	}
    	return r.converge(ctx)
  new: |-
    if err := r.look(ctx, false); err != nil {
    		return err
    	}
    	return r.converge(ctx)
- name: no-stand-in
  what: A switch is deleted before anything does its work.
  file: controllers/terdut/deadman/deadman.go
  old: |-
    err := m.createStandIn(ctx)
  new: |-
    err := ctx.Err()
- name: timeout-never-changed
  what: A new timeout of a switch is not noticed.
  file: controllers/terdut/client/compare.go
  old: |-
    sameDuration(want.Timeout, got.Timeout)
  new: |-
    true
- name: status-written-every-time
  foundBy: Scenarios/rename$
  what: The status is written at the end of each reconcile, whether it differs or not.
  file: controllers/internal/status/status.go
  old: 'if equality.Semantic.DeepEqual(w.obj, w.saved) &&'
  new: 'if equality.Semantic.DeepEqual(w.obj, nil) &&'
- name: released-before-the-clean-up
  what: The finalizer is removed although the clean-up has failed.
  file: controllers/terdut/lifecycle/finalize.go
  old: |-
    if err != nil {
    		return err
    	}
    	if orphaned != "" {
  new: |-
    if err != nil {
    		return errors.Join(err, w.RemoveFinalizer(ctx))
    	}
    	if orphaned != "" {
- name: clean-up-needs-consent
  what: A deletion goes where the references lead now, not where the record does.
  file: controllers/terdut/lifecycle/finalize.go
  old: 'orphaned, err = cleanUpAt(ctx, resolver, record.PlaceOf(resource), cleanUp)'
  new: 'err = cleanUpUnrecorded(ctx, resolver, resource, cleanUp)'
- name: bootstrap-key-written-once
  what: The key of a bootstrap, which exists nowhere else, is written without a retry.
  file: controllers/terdut/operatorkey/pending.go
  old: |-
    k.pending.Store(ring.name, next)
  new: ""
- name: rotates-by-the-cache
  what: The operator's key is replaced again, because the cache does not show the last rotation.
  file: controllers/terdut/operatorkey/rotate.go
  old: |-
    k.refresh(ctx, server, ring); err != nil {
  new: |-
    ctx.Err(); err != nil {
- name: revoked-before-the-copies
  what: The previous key is revoked before the copies have the new one.
  file: controllers/terdut/operatorkey/mirror.go
  old: 'for _, namespace := range namespaces {'
  new: |-
    if err = k.revokeRetired(ctx, w, server, ring); err != nil {
    		return nil, err
    	}
    	for _, namespace := range namespaces {
- name: copy-outlives-consent
  what: A namespace that is not admitted any more keeps its copy of the key.
  file: controllers/terdut/server/teams.go
  old: 'if admitted {'
  new: 'if admitted || true {'
- name: revoked-twice-is-an-error
  what: A key that is revoked already cannot be revoked, which is tried for ever.
  file: controllers/terdut/operatorkey/rotate.go
  old: |-
    errors.Is(err, terdutapi.ErrNotFound) ||
  new: ""
- name: key-in-an-event
  what: An Event shows the new key instead of the reason.
  file: controllers/terdut/operatorkey/rotate.go
  old: |-
    "replaced the operator's key: " + reason
  new: |-
    "replaced the operator's key: " + made.key
- name: account-not-replaced
  what: The account of a team whose key was lost is not deleted before it is created again.
  file: controllers/terdut/team/key.go
  old: |-
    deleteAccounts(ctx, at, old)
  new: |-
    deleteAccounts(ctx, at, nil)
- name: applied-without-password
  what: The pods start although the Secret with the database's password does not exist.
  file: controllers/terdut/server/read.go
  old: 'case u.optional:'
  new: 'case u.optional || !exists:'
- name: server-goes-first
  what: A TerdutServer is released while TerdutTeams still need its key for their clean-up.
  file: controllers/terdut/server/finalize.go
  old: |-
    if len(teams) > 0 {
  new: |-
    if len(teams) > 99 {
- name: owned-and-not-applied
  what: A child counts as settled when its fields are ours, before they have our values.
  file: controllers/internal/apply/obstacle.go
  old: 'return true, a.setManagedFields(ctx, live, entries)'
  new: |-
    entries, _ = claim(entries, fieldsOfManagers(entries, func(string) bool { return true }), want.GetAPIVersion())
    	return true, Patch(ctx, a.Client, live, func(o *metav1.PartialObjectMetadata) { o.ManagedFields = entries })
  faults:
    - 'fields-of-others/crash-after @ K8S patch Deployment platform/terdut #1'
- name: policy-of-the-tier
  what: Data without a deletion policy is deleted in the development tier.
  file: controllers/steward/spec/data.go
  old: 'if s.Kind == kinds.Cluster && isTemporaryCopy(app) {'
  new: 'if app.Spec.Tier == v1alpha1.TierDevelopment || (s.Kind == kinds.Cluster && isTemporaryCopy(app)) {'
  foundBy: Scenarios/shop-in-development-keeps-data
- name: application-goes-before-its-data
  what: An Application is released while its data are still being deleted.
  file: controllers/steward/application/application.go
  old: 'waits != nil {'
  new: 'waits == nil && ctx.Err() != nil {'
  foundBy: Scenarios/shop-deleted
- name: pods-without-credentials
  what: The pods start although the credentials of a data service do not exist yet.
  file: controllers/steward/guard/guard.go
  old: 'CheckUses(app, snap, p.Uses())'
  new: 'nil'
  foundBy: Scenarios/shop-waits
- name: data-deleted-for-an-old-spec
  what: Data is deleted because an old cache shows a spec without it.
  file: controllers/steward/retention/retention.go
  old: |-
    k.Status.CheckFresh(ctx); err != nil {
    		return err
    	}
    	if mayDelete
  new: |-
    ctx.Err(); err != nil {
    		return err
    	}
    	if mayDelete
  foundBy: Scenarios/shop-data-wanted-behind-the-cache
- name: data-deleted-without-precondition
  what: A request to delete data that arrives late deletes what is in use again.
  file: controllers/steward/retention/retention.go
  old: 'data, apply.IfUnchanged(data))'
  new: 'data)'
  faults:
    - 'shop-second-thoughts/late @ K8S delete Cluster platform/shop-db #1'
- name: secret-of-a-deleted-application
  what: A re-created Application uses a Secret of its predecessor, which the garbage collector is about to delete.
  file: controllers/steward/live/read_sources.go
  old: 'if source.isOfPredecessor(app) {'
  new: 'if source.isOfPredecessor(app) && false {'
  foundBy: Scenarios/secret-of-a-deleted-application
- name: autoscaler-undone
  what: The number of pods is reset because an old cache shows a Deployment that no autoscaler has changed.
  file: controllers/internal/apply/batch.go
  old: '!hasOnlyNewerCounts(seen, live)'
  new: 'kind.Kind != "Deployment"'
  foundBy: Scenarios/shop-scaled-behind
- name: repair-undone
  what: Each change of an Application undoes the repairs on its database.
  file: controllers/internal/apply/data.go
  old: 'reflect.DeepEqual(desired[name], previous[name]) || '
  new: ''
  foundBy: Scenarios/shop-repaired
- name: shared-data-deleted
  what: A database is deleted while another Application uses it.
  file: controllers/steward/retention/retention.go
  old: 'len(users) == 0 ||'
  new: 'true ||'
  foundBy: Scenarios/shop-shared
- name: foreign-deployment-scaled
  what: The autoscaler is applied whoever the Deployment belongs to.
  file: controllers/steward/parts/process/scaling.go
  old: 'Needs: []kinds.Ref{p.Ref}'
  new: 'Needs: []kinds.Ref{}'
  foundBy: Scenarios/shop-foreign-deployment
- name: failed-migration-repeated
  what: A failed migration runs again, because an old cache lacks the record of its failure.
  file: controllers/steward/parts/history/read_live.go
  old: 'range numbers {'
  new: 'range numbers[:0] {'
  foundBy: Scenarios/migration-failure-behind-the-cache
- name: failed-migration-rolled-out
  what: Pods get an image whose migration has not succeeded.
  file: controllers/steward/rollout/migration.go
  old: 'attempt := snap.Migration.Result(); attempt.Clears(id)'
  new: 'attempt := (revision.Migration{Result: revision.Succeeded}); snap.Migration.Is(id)'
  foundBy: Scenarios/migration-fails
- name: migration-ended-for-a-newer-one
  what: A new image ends the running migration.
  file: controllers/steward/parts/migration/render.go
  old: "case attempt.Job == nil, attempt.Running():\n\t\treturn false"
  new: "case attempt.Job == nil:\n\t\treturn false"
  foundBy: Scenarios/migration-overtaken
- name: lost-database-replaced
  what: A deleted database is replaced by an empty one.
  file: controllers/steward/parts/database/render.go
  old: 'guard.LostDatabase(app, snap),'
  new: ''
  foundBy: Scenarios/database-restored
- name: lost-key-replaced
  what: A missing key is generated anew beside retained data.
  file: controllers/steward/guard/keys.go
  old: 'if snap.Keys[ref] != nil || (!used.Has(key.Name) && !fromBackup) {'
  new: 'if true || snap.Keys[ref] != nil || (!used.Has(key.Name) && !fromBackup) {'
  foundBy: Scenarios/generated-key-lost
- name: stop-waits
  what: A suspension waits for a missing Secret.
  file: controllers/steward/application/write.go
  old: 'cmp.Or(x.patchUrgent(ctx, res.Child, existing), res.Err)'
  new: 'res.Err'
  foundBy: Scenarios/shop-stopped
- name: namespace-deleted-by-name
  foundBy: Scenarios/sandbox-of-others
  what: An App that is deleted takes along a namespace that belongs to others.
  file: controllers/tend/app/finalize.go
  old: 'if err == nil && live.Annotations[v1alpha1.AnnotationApp] != sandbox.Reference(box.App) {'
  new: 'if sandbox.Reference(box.App) == "" {'
- name: owner-before-the-quota
  what: The owner gets in before the quota is in force.
  file: controllers/tend/app/provision.go
  old: '!found || inForce.Cmp(limit) != 0 {'
  new: '!found && inForce.Cmp(limit) > 0 {'
- name: stopped-before-the-record
  foundBy: Scenarios/sandbox-resumed-after-crash
  what: The workloads of a sandbox are stopped before the suspension is recorded.
  file: controllers/tend/app/suspend.go
  old: 'if err := w.Save(ctx); err != nil {'
  new: 'if err := error(nil); err != nil {'
- name: another-build-after-a-crash
  foundBy: Scenarios/sandbox-built-after-crash
  what: A promotion is proposed before its build is recorded.
  file: controllers/tend/review/review.go
  old: 'return p.w.SaveConditions(ctx, condition)'
  new: '_ = condition; return nil'
- name: removed-under-old-pods
  package: histories
  foundBy: Replay/^2$
  what: A cache that the spec has dropped is deleted while the old pods still use it.
  file: controllers/steward/decide/decide.go
  old: 'case cache.Managed && d.choice.Migrated(d.app, d.snap):'
  new: 'case d.choice.Migrated(d.app, d.snap):'
- name: single-pod-multiplied
  package: histories
  foundBy: Replay/^3$
  what: The number of pods of the next revision applies to one that ran alone.
  file: controllers/steward/rollout/progress.go
  old: 'case snap.Settled, !isAlone(app, snap, p.Ref):'
  new: 'case snap.Settled, true:'
- name: edit-stays-in-a-rollback
  package: histories
  foundBy: ReplayKubectl/^2$
  what: While an earlier revision runs, what kubectl has changed in its pods is not corrected.
  file: controllers/steward/rollout/held.go
  old: 'choice.correct(app, snap, existing, recorded)'
  new: ''
- name: failed-migration-forgotten
  package: histories
  foundBy: Replay/^4$
  what: A failed migration runs again when its Job has expired.
  file: controllers/steward/parts/migration/render.go
  old: 'case rollout.HasRecordedFailure(snap, id) && !rollout.IsRetryRequested(app, snap):'
  new: 'case false:'
- name: lost-database-starts-empty
  package: histories
  foundBy: Replay/^9$
  what: A lost database is replaced by an empty one.
  file: controllers/steward/parts/database/render.go
  old: 'guard.LostDatabase(app, snap),'
  new: ''
- name: filter-ends-before-its-release
  package: histories
  foundBy: ReplayRoutes/^1$
  what: A filter that a release removes ends while the old pods serve.
  file: controllers/steward/parts/route/protection.go
  old: 's.Until = release'
  new: 's.Until = 0'
- name: route-forgets-its-paths
  package: histories
  foundBy: ReplayRoutes/^7$
  what: A route that is replaced waits for new pods, although the old ones are ready.
  file: controllers/steward/parts/route/read.go
  old: 'snap.Routes = [][]route.Path{facts.Record.Paths}'
  new: 'snap.Routes = nil'
- name: drill-archives
  package: histories
  foundBy: ReplayDrills/^1$
  what: The copy of a drill writes to the archive of the database.
  file: controllers/steward/parts/drill/render.go
  old: 'Storage:              original.Storage,'
  new: 'Storage: original.Storage, Plugins: original.Plugins,'
- name: drill-leaves-its-copy
  package: histories
  foundBy: ReplayDrills/^1$
  what: The copy of a drill stays after its result.
  file: controllers/steward/parts/drill/decide.go
  old: '!o.Foreign && !m.isCurrent(o) {'
  new: '!o.Foreign && !m.isCurrent(o) && o.Kind == kinds.Job {'
- name: ready-before-the-rollout
  package: histories
  foundBy: Replay/^10$
  what: Old pods count for Ready.
  file: controllers/internal/pods/pods.go
  old: 'case d.Status.AvailableReplicas >= want && RolledOut(d):'
  new: 'case d.Status.AvailableReplicas >= want:'
- name: conflict-not-polled
  package: histories
  foundBy: Replay/^16$
  what: The end of a name conflict is noticed only at the resync.
  file: controllers/internal/status/conflict.go
  old: 'conflict.After = PollInterval'
  new: 'conflict.After = 0'
- name: migration-not-planned
  package: histories
  foundBy: Replay/^10$
  what: The plan does not say that the migration runs.
  file: controllers/steward/plan/change.go
  old: 'return preview.Run'
  new: 'return preview.Unchanged'
- name: restore-over-files
  package: histories
  foundBy: Replay/^31$
  what: A restore fills a claim that has files.
  file: controllers/steward/guard/volume_restore.go
  old: 'return claim.GetAnnotations()[AnnotationRestoreState] == RestorePending'
  new: 'return claim.GetAnnotations()[AnnotationRestoreState] != RestoreDone'
- name: pods-before-the-restore
  package: histories
  foundBy: Replay/^32$
  what: A new claim counts as filled before its restore has run.
  file: controllers/steward/parts/volume/restore.go
  old: 'state = guard.RestorePending'
  new: 'state = guard.RestoreDone'
- name: one-repository-for-all-claims
  package: histories
  foundBy: Replay/^32$
  what: A new claim writes to the repository of its predecessor.
  file: controllers/steward/parts/volume/repository.go
  old: 'name, begun.UTC().Format("20060102t150405"), spec.Digest([]byte(uid)))'
  new: 'name, "", "")'
- name: pods-on-an-empty-successor
  package: histories
  foundBy: Replay/^36$
  what: The pods that wait for a lost claim start on an empty one before its migration.
  file: controllers/steward/parts/volume/new_claim.go
  old: 'choice.NeedsMigratedVolume(app, snap)'
  new: 'false'
- name: removal-is-a-retry
  what: Removing the annotation reconcile repeats what has failed.
  file: controllers/internal/status/status.go
  old: 'request != "" && request != *reconciled'
  new: 'request != *reconciled'
  foundBy: Scenarios/migration-request-removed
- name: removal-is-a-rotation
  what: Removing the annotation rotate gives an alert source a new key.
  file: controllers/terdut/alertsource/alertsource.go
  old: 'v1alpha1.AnnotationRotate), m.source.Status.Rotated)'
  new: 'v1alpha1.AnnotationRotate), "")'
  foundBy: Scenarios/webhook-request-removed
- name: request-cut-inside-a-character
  what: A long value of the annotation reconcile never equals its copy in the status.
  file: controllers/internal/status/status.go
  old: 'strings.ToValidUTF8(value[:min(len(value), 256)], "")'
  new: 'value[:min(len(value), 256)]'
  foundBy: Scenarios/rollout-returns-with-a-long-request
- name: rejected-key-adopted
  package: oncall
  foundBy: Replay/^5$
  what: A source is Ready with a key that the server has rejected.
  file: controllers/terdut/alertsource/adopt.go
  old: 'm.tryExistingKey(ctx, ref.Name, address, key); err != nil {'
  new: 'm.tryExistingKey(ctx, ref.Name, address, key); ctx.Err() != nil {'
- name: matcher-sent-as-written
  package: oncall
  foundBy: Replay/^2$
  what: A switch whose matcher has quotes is Ready, and never fires.
  file: controllers/terdut/client/matcher.go
  old: 'pairs[i], _ = bare(pairs[i])'
  new: '_, _ = bare(pairs[i])'
- name: stranger-with-a-reused-id
  package: oncall
  foundBy: Replay/^11$
  what: After a restore, a source takes somebody else's integration for its own, because it has the recorded ID.
  file: controllers/terdut/remote/kind.go
  old: 'return SameTime(r.CreatedAt, o.CreatedAt)'
  new: 'return true'
- name: no-webhook-after-a-restore
  package: oncall
  foundBy: Replay/^20$
  what: A source stays without a webhook while an older integration has its name.
  file: controllers/terdut/alertsource/alertsource.go
  old: 'NameIsOptional: true'
  new: 'NameIsOptional: false'
- name: deleted-data-reported-as-protected
  what: The status lists a database as protected because a stale cache still shows it after its deletion.
  file: controllers/internal/apply/write.go
  old: 'if apierrors.IsNotFound(err) {'
  new: 'if apierrors.IsNotFound(err) && false {'
  faults:
    - 'shop-second-thoughts/frozen-children @ K8S delete Cluster platform/shop-db #1'
- name: conflict-warns-of-an-edit
  what: A conflict during the correction of a manual edit causes a warning, although it is retried immediately.
  file: controllers/steward/application/write.go
  old: 'existing == nil || child.IsStale(res.Err) ||'
  new: 'existing == nil ||'
  foundBy: ConflictInACorrectionGivesNoWarning
- name: retry-repeated-after-a-crash
  what: A request for a retry counts as new although a migration Job has already been created for it.
  file: controllers/steward/parts/migration/read.go
  old: 'snap.Retry = false'
  new: ''
  faults:
    - 'migration-failure-outlives-its-job/crash-after @ K8S apply Job platform/shop-migration #1'
- name: retry-lost-with-a-failed-deletion
  what: A request for a retry is lost if the failed migration Job cannot be deleted at the first attempt.
  file: controllers/steward/application/write.go
  old: 'if x.snap.Retry {'
  new: 'if false {'
  faults:
    - 'migration-fails/422 @ K8S delete Job platform/shop-migration #2'
- name: job-deleted-before-its-record
  what: The Job of an overtaken migration is deleted although its result could not be recorded.
  file: controllers/steward/application/converge.go
  old: 'errors.Is(p.errs, history.ErrResultUnrecorded)'
  new: 'false'
  faults:
    - 'migration-removed/refused @ K8S patch ControllerRevision platform/shop.2 #1'
- name: rejected-result-is-a-warning
  what: The result of an overtaken migration is lost if the API server rejects its record as invalid.
  file: controllers/steward/parts/history/act.go
  old: 'records[i].Overtaken && !apierrors.IsForbidden(err):'
  new: 'records[i].Overtaken && !apierrors.IsForbidden(err) && !apierrors.IsInvalid(err):'
  faults:
    - 'migration-removed/422 @ K8S patch ControllerRevision platform/shop.2 #1'
- name: release-despite-a-rollback
  what: A waiting release is rolled out because a stale cache does not show the request for a rollback.
  file: controllers/steward/application/converge.go
  old: 'choice.BeginsAfterWait(p.snap)'
  new: 'false'
  faults:
    - 'rollback-during-a-migration/old-cache @ K8S patch ControllerRevision platform/shop.3 #1'
- name: old-revision-serves-again
  what: A replaced revision is recorded as the last one that served, because a stale cache shows its Deployment.
  file: controllers/steward/parts/history/render.go
  old: '!record.HasServed() || choice.RollbackTo == key.Number'
  new: 'true'
  faults:
    - 'cache-failover/old-cache @ K8S patch PersistentVolumeClaim platform/data-rfr-shop-cache-0 #1'
- name: cancelled-rollback-serves-again
  what: The target of a cancelled rollback is recorded as the last one that served, because a stale cache shows the rollback.
  file: controllers/steward/parts/history/act.go
  old: 'if record.ServesAgain {'
  new: 'if false {'
  faults:
    - 'rollback-brings-the-login-back/old-cache @ K8S patch ControllerRevision platform/shop.2 #1'
- name: quota-failure-stays
  what: Without an AppClass, a failure to apply the quota stays in the status after a successful retry.
  file: controllers/tend/app/suspend.go
  old: 'v1alpha1.ConditionRunning, box.Quota('
  new: 'v1alpha1.ConditionCapsEnforced, box.Quota('
  faults:
    - 'sandbox-suspended-without-class/422 @ K8S apply ResourceQuota tend-app-box/tend-caps #1'
- name: lost-key-not-reported
  what: A TerdutServer does not report that its deletion is blocked by the loss of the operator's key.
  file: controllers/terdut/server/finalize.go
  old: 'errors.Join(err, r.checkKey(ctx, server))'
  new: 'errors.Join(err)'
  faults:
    - 'delete-key-first/crash-before @ K8S apply Secret platform/terdut-operator-credentials #1'
- name: key-for-a-deleted-team
  what: A team receives a new key because a stale cache does not show that it is being deleted.
  file: controllers/terdut/team/key.go
  old: 'return w.CheckFresh(ctx)'
  new: 'return nil'
  faults:
    - 'orphan-and-back/old-cache @ REST DeleteServiceAccount #1'
    - 'recreated-elsewhere/old-cache @ REST DeleteServiceAccount #1'
- name: key-without-consent
  what: A team receives a new key because a stale cache still shows that its namespace is admitted.
  file: controllers/terdut/team/key.go
  old: 'k.Access.ConfirmConsent(ctx, team, server)'
  new: 'ctx.Err()'
  faults:
    - 'revoke-team-key/old-cache @ REST DeleteServiceAccount #1'
- name: revocation-not-retried
  what: While the spec of a TerdutServer cannot be applied, one failed rotation ends all further attempts.
  file: controllers/terdut/server/server.go
  old: 'server.Status.OperatorCredentialsSecretRef != nil &&'
  new: 'meta.IsStatusConditionTrue(server.Status.Conditions, v1alpha1.ConditionBootstrapped) &&'
  faults:
    - 'revoke-mirror-without-password/409 @ REST CreateServiceAccountKey #1'
- name: available-not-observed
  what: While the spec of a TerdutServer cannot be applied, its Available condition keeps an outdated message.
  file: controllers/terdut/server/connect.go
  old: 'if meta.FindStatusCondition(found.Conditions, v1alpha1.ConditionAvailable) == nil {'
  new: |-
    if server.Spec.External != nil ||
    	(!available && meta.FindStatusCondition(found.Conditions, v1alpha1.ConditionAvailable) == nil) {
  faults:
    - 'revoke-mirror-without-password/read-500 @ REST ListTeams #2'
- name: unfinished-stays-in-the-previous-team
  what: An integration that was created but not recorded stays in the team that its alert source has left.
  file: controllers/terdut/remote/delete.go
  old: 'desired.Provisional != "" && record.Name != ""'
  new: 'false'
  faults:
    - 'team-ref-changed-and-back/overlap @ REST CreateIntegration #1'
- name: stand-in-forgotten
  what: The stand-in of a switch is not found again after its replacement was interrupted.
  file: controllers/terdut/deadman/deadman.go
  old: 'm.standIn = &switches[i]'
  new: ''
  faults:
    - 'old-statuses-and-specs/crash-before @ REST DeleteDeadmanSwitch #1'
- name: key-for-an-old-server
  what: The operator creates a key for a TerdutServer that was deleted, or for an earlier rotation request.
  file: controllers/terdut/operatorkey/mint.go
  old: 'w.CheckFresh(ctx)'
  new: 'ctx.Err()'
  faults:
    - 'install-external/old-cache @ K8S patch TerdutServer platform/terdut #2'
    - 'rotate-server-twice/old-cache @ K8S apply Secret platform/terdut-operator-credentials #3'
- name: ready-without-a-key
  what: A TerdutServer without a key becomes Ready while a change to its Deployment has not been observed.
  file: controllers/terdut/server/observe.go
  old: 'server.Status.Conditions, v1alpha1.ConditionReady)'
  new: 'server.Status.Conditions, v1alpha1.ConditionAvailable)'
  foundBy: EditDoesNotMakeAServerWithoutAKeyReady
- name: renamed-by-both-operators
  what: Two operator processes both perform the renames of a rotation.
  file: controllers/terdut/remote/remote.go
  old: 'return r.look(ctx, true)'
  new: 'return nil'
  faults:
    - 'consent-revoked-edits/overlap @ REST RenameIntegration #1'
- name: list-trusted-after-a-failed-read
  what: After a failed read, the operator trusts the cached list that the read was meant to check.
  file: controllers/terdut/client/lists.go
  old: 'l.lastSuccess, l.at = time.Time{}, time.Time{}'
  new: 'l.lastSuccess = time.Time{}'
  faults:
    - 'changed-on-server-look-now/read-500 @ REST ListIntegrations #1'
