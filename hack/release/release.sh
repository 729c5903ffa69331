#!/usr/bin/env bash
# Writes the files of a release into bin/release, beside the image, and tries them. `make release` calls it with the
# version. The same source gives the same files: the times in archives are fixed.
set -euo pipefail
cd "$(dirname "$0")/../.."
readonly version=$1 out=$PWD/bin/release home=https://git.ryuvia.com/niklas/terdut-operator
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

programs=${XDG_CACHE_HOME:-$HOME/.cache}/terdut-operator/programs # of test/programs/install.sh
helm=$programs/helm-${HELM_VERSION:-default}/bin/helm
kubectl=$programs/kubernetes-${KUBERNETES_VERSION:-default}/bin/kubectl
progress() { echo "release: $* (after $SECONDS s)"; }
# pack FILE...: prints a reproducible archive of files in the scratch directory.
pack() { tar --create --sort=name --mtime=@0 --owner=0 --group=0 --numeric-owner --mode=u=rwX,go=rX --directory="$scratch" "$@" | gzip -n; }

# The notes are this version's section of the changelog, with absolute links.
notes=$(awk -v heading="## ${version#v}" '/^## / { inside = $0 == heading; next } inside' CHANGELOG.md |
	sed -E "s|\]\(([^):]+)\)|]($home/src/tag/$version/\1)|g")
[[ $notes ]] || {
	echo "release: CHANGELOG.md has no section \"## ${version#v}\": add it" >&2
	exit 1
}

progress "packaging the chart and the manifests"
chart=terdut-operator-${version#v}.tgz
"$helm" package charts/terdut-operator --destination "$scratch" >/dev/null
tar --extract --file="$scratch/$chart" --directory="$scratch"
# Helm would install a directory crds in full. As a file, it still serves kubectl apply -f terdut-operator/crds.
cat config/crd/*_*.yaml >"$scratch/terdut-operator/crds"
pack terdut-operator >"$out/$chart" # Helm writes subcharts in random order
"$helm" template terdut-operator "$out/$chart" >/dev/null
"$kubectl" kustomize config/default >"$out/terdut-operator.yaml"
"$kubectl" kustomize config/crd >"$out/terdut-operator-crds.yaml"
for module in terdut steward tend; do
	"$kubectl" kustomize "config/modules/$module" >"$out/terdut-operator-$module.yaml"
done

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
	CGO_ENABLED=0 GOOS=$os GOARCH=$arch go build "${flags[@]}" -o "$scratch/$program" ./cmd/kubectl-terdut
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

printf '[How to install](%s)\n%s\n' "$home/src/tag/$version/docs/install.md" "$notes" >"$out/NOTES.md"
progress "wrote $out; make smoke installs these files on a node"
