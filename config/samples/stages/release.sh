#!/bin/sh
# Releases an image to a stage: checks the change, commits and pushes it, applies it, and waits for the rollout.
#
# TAG is the commit that the image was built from. Production also receives a copy of that commit's shared manifests,
# in production/promoted, so that later changes to the base do not reach it.
#
#   --keep-manifests  change only the image, and keep the manifests that were last promoted
#   --strict          accept a warning, such as a switch of databases or the removal of a data service
set -eu

shared='base kustomize' # the directories that a promotion copies
usage='usage: release.sh STAGE TAG [--keep-manifests] [--strict]'

fail() {
  printf '%s\n' "$@" >&2
  exit 1
}

# Stops before anything is committed. A rollback that is stopped here can still restore the old image.
reject() {
  [ "$promote" = yes ] || fail "$1" "Nothing was committed or applied."
  fail "$1" "Nothing was committed or applied." \
    "To roll back only the image, with the manifests that $stage has now, run:" \
    "  $0 $stage $tag --keep-manifests" \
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

# Replaces the promoted manifests with those of the tag's commit.
promote_manifests() {
  [ "$(git rev-parse --is-shallow-repository)" = false ] || git fetch --quiet --unshallow origin
  [ -n "$(git log -1 --format=%h -S"newTag: \"$tag\"" -- staging/kustomization.yaml)" ] ||
    fail "$tag was never released to staging: pull, and use a tag from 'git log --oneline --grep=staging'"

  before=$(data_services)
  git rm -r --quiet --ignore-unmatch "$stage/promoted"
  for directory in $shared; do
    git read-tree -u --prefix="$(git rev-parse --show-prefix)$stage/promoted/$directory/" "$tag:./$directory"
  done
  after=$(data_services)

  # The plan passes a removal if the data is retained or only in memory, and does not see a removed Application.
  removed=$(printf '%s' "$before" | grep -vxF "$after" | sed 's/^/  /')
  if [ -n "$removed" ] && [ "$strict" != --strict ]; then
    printf 'The manifests of %s remove:\n%s\n' "$tag" "$removed" >&2
    reject "If you intend that, add --strict."
  fi
}

set_image() {
  file=$stage/kustomization.yaml
  # The range leaves the tags of other images alone.
  edited=$(sed "\|name: registry.example.com/shop\$|,/newTag:/ s/newTag: [^ ]*/newTag: \"$tag\"/" "$file")
  printf '%s\n' "$edited" >"$file"
  grep -qF "newTag: \"$tag\"" "$file" ||
    fail "$file needs the line 'name: registry.example.com/shop', followed by a line with newTag"
}

check_plan() {
  status=0
  plan=$(kubectl terdut plan -k "$stage" "$strict") || status=$?
  printf '%s\n' "$plan"
  [ "$status" = 0 ] || reject "The plan has failed."
  # The operator would not carry out these changes, so Git would no longer describe what runs.
  case $plan in
  *"cannot shrink"* | *"cannot be downgraded"*) reject "The manifests shrink a volume or downgrade a database." ;;
  esac
}

commit_and_push() {
  start=$(git rev-parse HEAD)
  git diff --quiet HEAD -- "$stage" || git commit -m "Release $tag to $stage [skip ci]" -- "$stage"
  # The push is rejected if main has moved on, so an outdated clone cannot replace a newer release.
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
[ -f "$stage/kustomization.yaml" ] || fail "'$stage' is not a stage" "$usage"

promote=no
if grep -q promoted/base "$stage/kustomization.yaml"; then
  promote=yes
elif [ "$stage" = production ]; then
  fail "production/kustomization.yaml must list promoted/base: first pin the manifests that production runs now"
fi

strict=--strict=all
for option; do
  case $option in
  --keep-manifests) promote=no ;;
  --strict | --strict=all) strict=$option ;;
  *) fail "$usage" ;;
  esac
done

if [ "$(git branch --show-current)" != main ] || [ -n "$(git status --porcelain .)" ]; then
  fail "switch to the branch main and commit your manifests first, so that Git has what runs"
fi
trap 'git restore --staged --worktree -- "$stage"' EXIT # undoes the edits unless they were committed
trap 'exit 1' INT TERM

[ "$promote" = no ] || promote_manifests
set_image
check_plan
commit_and_push
apply_and_wait # with Argo CD or Flux, remove this line
