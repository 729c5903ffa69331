#!/usr/bin/env bash
# Writes the files of a release into bin/release, beside the image, and tries them. `make release` calls it with the
# version. The same source gives the same files: the times in archives are fixed.
# HOMEPAGE is the repository that will have them, and SOURCES the address of its files at the tag.
# shellcheck source=hack/release/common.sh
source "$(dirname "$0")/common.sh"
readonly home=${HOMEPAGE:-https://git.ryuvia.com/niklas/terdut-operator}
readonly sources=${SOURCES:-$home/src/tag/$version}

# The notes are this version's section of the changelog, with absolute links.
notes=$(awk -v heading="## ${version#v}" '/^## / { inside = $0 == heading; next } inside' CHANGELOG.md |
	sed -E "s|\]\(([^):]+)\)|]($sources/\1)|g")
[[ $notes ]] || {
	echo "release: CHANGELOG.md has no section \"## ${version#v}\": add it" >&2
	exit 1
}

hack/release/chart.sh "$version"

# The schemas for editors.
cp config/schemas/*.schema.json "$out"

# The plugin for kubectl, and its manifest for krew.
cat >"$out/terdut.yaml" <<END
apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: terdut
spec:
  version: $version
  homepage: $home
  shortDescription: See and mend what terdut-operator manages
  description: |
    Shows which resources of terdut-operator are not ready and why, what a
    change of a manifest would do, and common mistakes of an installation.
  platforms:
END
cp LICENSE "$scratch"
for platform in {linux,darwin,windows}/{amd64,arm64}; do
	os=${platform%/*} arch=${platform#*/}
	archive=kubectl-terdut_${os}_$arch.tar.gz program=kubectl-terdut$(GOOS=$os go env GOEXE)
	progress "building the plugin for $platform; the first time takes minutes"
	# Linux uses the flags of the image, and so its build cache. The others compile faster without inlining and debug information.
	flags=(-trimpath -buildvcs=false '-ldflags=-s -w -buildid=')
	[[ $os == linux ]] || flags+=('-gcflags=all=-l -dwarf=false')
	GOFLAGS=-mod=readonly CGO_ENABLED=0 GOOS=$os GOARCH=$arch go build "${flags[@]}" -o "$scratch/$program" ./cmd/kubectl-terdut
	pack "$program" LICENSE >"$out/$archive"
	cat >>"$out/terdut.yaml" <<END
    - selector: {matchLabels: {os: $os, arch: $arch}}
      uri: $home/releases/download/$version/$archive
      sha256: $(sha256sum "$out/$archive" | cut -d ' ' -f 1)
      bin: $program
END
	KREW_ROOT=$scratch/$platform KREW_OS=$os KREW_ARCH=$arch \
		go tool -modfile=hack/release/go.mod krew install --manifest="$out/terdut.yaml" --archive="$out/$archive"
done
"$scratch/linux/$(go env GOARCH)/bin/kubectl-terdut" version --client | grep -Fx "$version"

(cd "$out" && sha256sum -- * >SHA256SUMS)

printf '[How to install](%s)\n%s\n' "$sources/docs/operate/install.md" "$notes" >"$out/NOTES.md"
progress "wrote $out; make smoke installs these files on a node"
