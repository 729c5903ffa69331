#!/usr/bin/env bash
# Installs programs that tests run: install.sh kubernetes|helm|gitea|node|<another group below> ...
#
# With micromamba, mamba or conda in PATH, Kubernetes, Helm, Gitea, runc and the CNI plugins are pinned builds of conda-forge.
# Otherwise they are built from the modules in this directory, as most other programs are. KUBERNETES_VERSION, HELM_VERSION
# and CNPG_VERSION choose versions.
set -euo pipefail
cd "$(dirname "$0")"
root=${XDG_CACHE_HOME:-$HOME/.cache}/terdut-operator/programs
mkdir -p "$root"
conda=$(command -v micromamba || command -v mamba || command -v conda || true)
quick='-l -dwarf=false' # flags that shorten a compilation: no inlining, no debug information
control_plane="./etcd $(echo k8s.io/kubernetes/cmd/{kube-apiserver,kube-controller-manager,kubectl})"

fail() {
	echo "install.sh: $*" >&2
	exit 2
}

# download DIRECTORY PACKAGE...: installs packages of conda-forge, unless the directory has exactly these.
download() {
	local name=$1 prefix=$root/$1
	shift
	[[ $(cat "$prefix/packages" 2>/dev/null) != "$*" ]] || return 0
	[[ $conda ]] || fail "$name comes from conda-forge: install micromamba, or leave the version unset to build from source"
	echo "installing $* from conda-forge"
	rm -rf "$prefix"
	"$conda" create --quiet --yes --prefix "$prefix" --override-channels --channel conda-forge "$@" >/dev/null ||
		fail "could not install $name; FROM_SOURCE=1 builds the default versions from source"
	echo "$*" >"$prefix/packages"
}
[[ -z ${FROM_SOURCE:-} ]] || conda=

# build DIRECTORY MODULE PACKAGES [FLAGS OF GO BUILD]: "tool" means all tools of the module.
build() {
	local prefix=$root/$1 module=$2 packages=$3
	shift 3
	[[ ! -e $prefix/packages ]] || rm -rf "$prefix" # a build of conda-forge
	echo "building $module from source"
	# shellcheck disable=SC2086 # packages are words
	GOWORK=off GOGC=400 ../../hack/progress.sh "$module" \
		go -C "$module" build -v -buildvcs=false -ldflags="-s -w ${ldflags:-}" "$@" -o "$prefix/bin/" $packages
}

# build_kubernetes PACKAGES: builds programs that know their version, from which the API server derives its features.
build_kubernetes() {
	local version major minor package flags=
	version=$(go -C kubernetes list -m -f '{{.Version}}' k8s.io/kubernetes)
	IFS=. read -r major minor _ <<<"${version#v}"
	for package in k8s.io/component-base/version k8s.io/client-go/pkg/version; do
		flags+=" -X $package.gitVersion=$version -X $package.gitMajor=$major -X $package.gitMinor=$minor -X $package.gitTreeState=clean"
	done
	# Libraries keep the default flags, so that the build cache shares them with the operator.
	ldflags=$flags build "kubernetes-$major.$minor" kubernetes "$1" "-gcflags=k8s.io/kubernetes/...=$quick"
}

# build_static MODULE PACKAGES [FLAGS OF GO BUILD]: builds programs of the node, which may run in an empty image.
build_static() { CGO_ENABLED=0 build "${directory:-node}" "$@" "-gcflags=all=$quick"; }

# install_kubernetes PACKAGES: installs the chosen version. From source, only the packages are built.
install_kubernetes() {
	local version=1.34
	[[ $conda ]] || version=1.37
	version=${KUBERNETES_VERSION:-$version}
	case $version in
	1.31) download kubernetes-1.31 kubernetes-{server,node,client}=1.31.4 etcd=3.4.16 ;;
	1.34) download kubernetes-1.34 kubernetes-{server,node,client}=1.34.3 etcd=3.4.16 ;;
	1.37) build_kubernetes "$1" ;;
	*) fail "KUBERNETES_VERSION is $version: choose 1.31, 1.34 or 1.37" ;;
	esac
	[[ ${KUBERNETES_VERSION:-} ]] || ln -sfn "kubernetes-$version" "$root/kubernetes-default"
}

install_helm() {
	case ${HELM_VERSION:-4} in
	3) download helm-3 kubernetes-helm=3.19.0 ;;
	4) if [[ $conda ]]; then download helm-4 kubernetes-helm=4.2.0; else build helm-4 helm tool; fi ;;
	*) fail "HELM_VERSION is $HELM_VERSION: choose 3 or 4" ;;
	esac
	[[ ${HELM_VERSION:-} ]] || ln -sfn helm-4 "$root/helm-default"
}

install_gitea() {
	if [[ $conda ]]; then
		download gitea gitea=1.25.5
	else
		CGO_ENABLED=1 build gitea gitea tool -tags=sqlite,sqlite_unlock_notify # needs gcc
		# This build does not embed its templates.
		ln -sfn "$(go -C gitea list -m -f '{{.Dir}}' code.gitea.io/gitea)" "$root/gitea/static"
	fi
}

# install_nodejs installs Node.js for make docs. Without conda-forge, it accepts a recent enough installation in PATH.
install_nodejs() {
	if [[ $conda ]]; then
		download nodejs nodejs=26.10.0
		return
	fi
	local version
	version=$(node --version 2>/dev/null || true)
	[[ $version =~ ^v([0-9]+) ]] && ((BASH_REMATCH[1] >= 26)) && command -v npm >/dev/null ||
		fail "make docs needs Node.js 26 or later with npm, but found ${version:-none}: install it, or install micromamba"
}

# install_runtime installs runc and the CNI plugins beside containerd, where the node looks for them.
install_runtime() {
	mkdir -p "$root/node/bin"
	if [[ $conda ]]; then
		download runtime runc=1.4.1 cni-plugins=1.3.0
		ln -sf "$root"/runtime/{bin/runc,lib/cni/{bridge,host-local,loopback,portmap}} "$root/node/bin/"
	else
		find "$root/node/bin" -type l -delete
		build_static cni tool
		CGO_ENABLED=1 build node runc tool -tags=seccomp # needs gcc, pkg-config and libseccomp-dev
	fi
}

# install_node builds containerd, CoreDNS, Alertmanager and CloudNativePG.
install_node() {
	case ${CNPG_VERSION:-1.31} in
	1.30) directory=cnpg-1.30 build_static cnpg-1.30 tool ;;
	1.31) ;;
	*) fail "CNPG_VERSION is $CNPG_VERSION: choose 1.30 or 1.31" ;;
	esac
	# These keep the default compiler flags, so that the build cache shares more than half of their code with the operator.
	CGO_ENABLED=0 build node node "tool ./..." -tags=no_btrfs,no_devmapper,no_zfs,no_aufs
}

# install_prometheus builds Prometheus 3 and its promtool, which neither Debian nor conda-forge has. Module v0.316.0 is release 3.16.0.
install_prometheus() {
	local version
	version=$(go -C prometheus list -m -f '{{.Version}}' github.com/prometheus/prometheus)
	directory=prometheus-3 ldflags="-X github.com/prometheus/common/version.Version=3.${version#v0.3}" \
		build_static prometheus tool -tags=remove_all_sd,enable_kubernetes_sd
}

[[ $conda || ${FROM_SOURCE:-} ]] ||
	echo "The first build from source takes many minutes. With micromamba, mamba or conda in PATH, Kubernetes, Helm and Gitea install in seconds."

for group; do
	case $group in
	kubernetes) install_kubernetes "$control_plane" ;;
	demo) # it has a stand-in for Gitea, whose build takes long and needs gcc
		install_kubernetes "$control_plane"
		[[ -z $conda ]] || install_gitea
		;;
	helm) install_helm ;;
	gitea) install_gitea ;;
	nodejs) install_nodejs ;;
	node)
		install_kubernetes tool
		install_runtime
		install_node
		go -C ../.. mod download # the tests compile their own programs on the node, which has no network
		;;
	actionlint) download actionlint actionlint=1.7.12 ;;
	django) download django python=3.13 django=6.0.3 celery=5.6.3 gunicorn=25.3.0 psycopg2=2.9.11 redis-py=7.4.0 ;;
	ntfy) download ntfy ntfy=2.21.0 ;;
	postgresql-17) download postgresql-17 postgresql=17.10 pgvector=0.8.0 ;;
	postgresql-18) download postgresql-18 postgresql=18.6 pgvector=0.8.1 ;;
	rabbitmq) download rabbitmq rabbitmq-server=4.2.5 ;;
	restic) download restic restic=0.18.1 ;;
	traefik) download traefik traefik=3.7.1 ;;
	valkey) download valkey valkey-server=9.1.0 ;;
	cert-manager | kube-router) build_static "$group" . ;;
	kube-state-metrics | metrics-server | miniflux | prometheus-operator) build_static "$group" tool ;;
	keda | tekton) directory=$group build_static "$group" tool ;;
	prometheus) install_prometheus ;;
	monitoring) ./install.sh prometheus kube-state-metrics prometheus-operator ;;
	secret-store) directory=secret-store build_static secret-store ". tool" ;;
	velero) directory=velero build_static velero ". tool" -tags=disable_grpc_modules ;;
	backups)
		directory=barman build_static barman tool
		ln -sf manager "$root/barman/bin/plugin-barman-cloud"
		download seaweedfs seaweedfs=4.09 # 4.12 to 4.20 reconnect to their own master, which can leave them spinning on two cores
		;;
	argocd)
		download kustomize kustomize=5.7.1
		HELM_VERSION=3 ./install.sh helm gitea valkey # Argo CD 3.2 comes with Helm 3
		directory=argocd build_static argocd .
		;;
	flux)
		install_gitea
		directory=flux build_static flux tool
		;;
	*) fail "unknown group $group: choose kubernetes, helm, gitea, nodejs, node, or a program of the table in test/e2e/run.sh" ;;
	esac
done
