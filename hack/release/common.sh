# shellcheck shell=bash
# What the scripts of a release share. Their first argument is the version.
set -euo pipefail
cd "$(dirname "$0")/../.."
readonly version=$1 out=$PWD/bin/release
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

progress() { echo "release: $* (after $SECONDS s)"; }
# pack FILE...: prints a reproducible archive of files in the scratch directory.
pack() { go -C hack/release run ./pack "$scratch" "$@"; }
