#!/bin/sh
# Releases an image to a stage: checks the change, commits and pushes it, applies it, and waits for the rollout.
#
# TAG is the commit that the image was built from. Production also receives a copy of that commit's shared manifests,
# in production/promoted, so that later changes to the base do not reach it.
#
#   --keep-manifests  change only the image, and keep the manifests that were last promoted
#   --rollback        confirm that the commit is older than the one in production
#   --hotfix          confirm that staging has never run the commit; implies --keep-manifests
#   --strict          accept a warning, such as a database cutover or the removal of a data service
set -eu

shared='base kustomize' # the directories that a promotion copies
image='\|name: registry.example.com/shop$|,/newTag:/' # a sed range that leaves the tags of other images alone
usage='usage: release.sh STAGE TAG [--keep-manifests] [--rollback] [--hotfix] [--strict]'

fail() {
  printf '%s\n' "$@" >&2
  exit 1
}

# Aborts the release before anything is committed. For a promotion, it also explains how to roll back only the image.
reject() {
  [ "$promote" = yes ] || fail "$1" "Nothing was committed or applied."
  fail "$1" "Nothing was committed or applied." \
    "To roll back only the image, with the manifests that $stage has now, run:" \
    "  $0 $stage $tag${rollback:+ --rollback} --keep-manifests" \
    "The workflow promote has the same option."
}

# Lists the promoted Applications, and the database, cache, queue and volume of each.
data_services() {
  [ -d "$stage/promoted" ] || return 0
  manifests=$(kubectl kustomize "$stage/promoted/base") || return
  printf '%s\n' "$manifests" | awk '
    /^(---|kind: )/                     { kind = $2 }
    kind != "Application"               { next }
    /^  name: /                         { name = $2; print "Application " name }
    /^  (database|cache|queue|volume):/ { sub(":", "", $1); print "the " $1 " of " name }'
}

# Requires a confirmation for a tag that was never released, or that lacks the commit in production, such as a hotfix.
check_tag() {
  [ "$(git rev-parse --is-shallow-repository)" = false ] || git fetch --quiet --unshallow origin
  if [ -z "$(git log -1 --format=%h -S"newTag: \"$tag\"" -- staging/kustomization.yaml "$file")" ]; then
    [ -n "$hotfix" ] ||
      fail "$tag was never released to staging: pull, and use a tag from 'git log --oneline --grep=staging'" \
        "If it is a hotfix, add --hotfix."
    [ "$(git rev-parse --quiet --verify "$tag^{commit}")" = "$tag" ] ||
      fail "$tag is not the full hash of a commit: check the tag, and push and fetch the hotfix's branch"
  fi
  current=$(sed -n "$image s/.*newTag: \"\([^\"]*\)\".*/\1/p" "$file")
  if [ -z "$rollback" ] && [ "$current" != unreleased ] && ! git merge-base --is-ancestor "$current" "$tag" 2>/dev/null; then
    fail "$tag does not contain $current, which is in $stage. If that is a hotfix, merge it first." \
      "If you intend to go back, or have squashed the hotfix, add --rollback."
  fi
}

# Replaces the promoted manifests with those of the tag's commit.
promote_manifests() {
  git cat-file -e "$tag^{commit}" 2>/dev/null || reject "The commit $tag is not in this clone. Its branch may be gone."
  before=$(data_services)
  git rm -r --quiet --ignore-unmatch "$stage/promoted"
  for directory in $shared; do
    git read-tree -u --prefix="$(git rev-parse --show-prefix)$stage/promoted/$directory/" "$tag:./$directory"
  done
  after=$(data_services)

  # Check for removals here, because the plan misses some. It accepts the removal of a data service whose data is
  # retained or only in memory, and it cannot see that an Application was removed.
  removed=$(printf '%s' "$before" | grep -vxF "$after" | sed 's/^/  /')
  if [ -n "$removed" ] && [ "$strict" != --strict ]; then
    printf 'The manifests of %s remove:\n%s\n' "$tag" "$removed" >&2
    reject "If you intend that, add --strict."
  fi
}

set_image() {
  edited=$(sed "$image s/newTag: [^ ]*/newTag: \"$tag\"/" "$file")
  printf '%s\n' "$edited" >"$file"
  grep -qF "newTag: \"$tag\"" "$file" ||
    fail "$file needs the line 'name: registry.example.com/shop', followed by a line with newTag"
}

check_plan() {
  status=0
  plan=$(kubectl terdut plan -k "$stage" "$strict") || status=$?
  printf '%s\n' "$plan"
  [ "$status" = 0 ] || reject "The plan has failed."
  # The operator would not carry out these changes, so Git would no longer match the cluster.
  case $plan in
  *"cannot shrink"* | *"cannot be downgraded"*) reject "The manifests shrink a volume or downgrade a database." ;;
  esac
}

commit_and_push() {
  start=$(git rev-parse HEAD)
  git diff --quiet HEAD -- "$stage" || git commit -m "Release $tag to $stage [skip ci]" -- "$stage"
  # The push is rejected if main has new commits, so an outdated clone cannot replace a newer release.
  if ! git push origin main; then
    git reset --quiet --soft "$start"
    fail "Nothing was applied. Pull and try again, or use the workflow if you may not push to main."
  fi
}

apply_and_wait() {
  kubectl apply -k "$stage"
  if ! kubectl terdut status -k "$stage" --wait; then
    kubectl terdut logs -n "$(awk '/^namespace:/ { print $2 }' "$stage/kustomization.yaml")" shop --tail 20
    exit 1
  fi
}

[ $# -ge 2 ] || fail "$usage"
stage=${1%/}
tag=$2
shift 2
case $tag in
"" | [.-]* | *[!A-Za-z0-9_.-]*) fail "'$tag' is not an image tag" "$usage" ;;
esac
cd "$(dirname "$0")"
file=$stage/kustomization.yaml
[ -f "$file" ] || fail "'$stage' is not a stage" "$usage"

pinned=no
if grep -q promoted/base "$file"; then
  pinned=yes
elif [ "$stage" = production ]; then
  fail "production/kustomization.yaml must list promoted/base: first pin the manifests that production runs now"
fi

promote=$pinned strict=--strict=all rollback='' hotfix=''
for option; do
  case $option in
  --keep-manifests) promote=no ;;
  --rollback) rollback=yes ;;
  --hotfix) hotfix=yes promote=no ;;
  --strict | --strict=all) strict=$option ;;
  *) fail "$usage" ;;
  esac
done

if [ "$(git branch --show-current)" != main ] || [ -n "$(git status --porcelain .)" ]; then
  fail "switch to the branch main and commit your manifests first, so that Git has what runs"
fi
trap 'git restore --staged --worktree -- "$stage"' EXIT # undoes the edits unless they were committed
trap 'exit 1' INT TERM

[ "$pinned" = no ] || check_tag
[ "$promote" = no ] || promote_manifests
set_image
check_plan
commit_and_push
apply_and_wait # with Argo CD or Flux, remove this line
