#!/bin/sh
# Releases an image to a stage: checks the change, commits and pushes the tag, applies it, and waits for the rollout.
# Add --strict to accept a warning of the plan, such as a switch of databases.
set -eu
usage='usage: release.sh STAGE TAG [--strict]'
stage=${1:?$usage}
tag=${2:?$usage}
strict=${3:---strict=all}
cd "$(dirname "$0")/$stage"

if [ "$(git branch --show-current)" != main ] || [ -n "$(git status --porcelain ..)" ]; then
  echo "switch to the branch main and commit your manifests first, so that Git has what runs" >&2
  exit 1
fi

trap 'git checkout --quiet kustomization.yaml' EXIT # takes the edit back unless it was committed
# The range leaves the tags of other images alone.
edited=$(sed "\|name: registry.example.com/shop\$|,/newTag:/ s/newTag: [^ ]*/newTag: \"$tag\"/" kustomization.yaml)
printf '%s\n' "$edited" >kustomization.yaml
if ! grep -qF "newTag: \"$tag\"" kustomization.yaml; then
  echo "$stage/kustomization.yaml needs the line 'name: registry.example.com/shop', followed by a line with newTag" >&2
  exit 1
fi
kubectl terdut plan -k . "$strict"

git diff --quiet kustomization.yaml || git commit -m "Release $tag to $stage [skip ci]" kustomization.yaml
git push origin main # refused if main has moved on, so an old run cannot replace a newer release

# With Argo CD or Flux, remove these two lines.
kubectl apply -k .
kubectl terdut status -k . --wait
