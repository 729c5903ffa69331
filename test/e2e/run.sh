#!/usr/bin/env bash
# Runs parts of make interop: run.sh [PART...]. Without arguments, it runs all parts.
# docs/development/testing.md describes the parts, and the variables KEEP, NODE, CASES and CNPG_VERSION.
set -euo pipefail
cd "$(dirname "$0")/../.."

# Each part is a Ginkgo label. The parts of a suite share one cluster, and the suite "-" does not need a cluster. A part
# that enforces NetworkPolicies must not be in the suite "shared", whose specs create policies that must not be enforced.
# A part marked with a plus is a subset of another part, and runs separately only if you name it. The programs are
# arguments for test/programs/install.sh. List a program even if the part only reads its manifests, because the node
# cannot download them.
table='
part            suite      programs                                        Debian packages
backups         shared     backups                                         barman-cli-cloud
+site-values    shared     backups                                         barman-cli-cloud
files           shared     backups,restic,gitea,valkey,traefik             barman-cli-cloud,busybox
moves           shared     backups,restic                                  barman-cli-cloud,busybox
drills          shared     backups,prometheus-operator                     barman-cli-cloud,prometheus
database-changes shared    -                                               -
image-updates   images     backups                                         barman-cli-cloud
upgrade         shared     backups,postgresql-17                           barman-cli-cloud
monitoring      shared     monitoring,traefik                              prometheus,prometheus-blackbox-exporter
team-alerts     shared     -                                               prometheus
scaling         shared     metrics-server                                  -
+liveness       shared     -                                               -
keda            keda       keda,valkey,kube-router                         iptables,ipset
routing         shared     traefik                                         nginx,php-fpm
+shared-routes  shared     traefik                                         -
cert-manager    shared     cert-manager,traefik                            -
mounts          shared     -                                               busybox
adoption        shared     traefik,kube-state-metrics                      busybox,prometheus
secret-store    shared     secret-store                                    busybox
services        shared     django,miniflux,gitea,valkey,traefik,monitoring -
read-only       shared     backups,restic,miniflux,valkey                  barman-cli-cloud,busybox
recipes         shared     traefik                                         mariadb-server
queue           -          rabbitmq                                        prometheus
gitops          shared     argocd                                          -
rollouts        shared     argocd                                          -
incident        shared     -                                               -
+eviction       shared     -                                               -
flux            shared     flux                                            -
commands        commands   kube-router,flux,valkey,backups,restic          barman-cli-cloud,busybox,iptables,ipset,tmux
restore         shared     backups                                         barman-cli-cloud
+accidents      shared     backups                                         barman-cli-cloud
+data-recipes   shared     backups                                         barman-cli-cloud
repair          isolation  backups,kube-router                             barman-cli-cloud,iptables,ipset
imports         isolation  backups,kube-router                             barman-cli-cloud,iptables,ipset
tekton          shared     tekton                                          -
isolation       isolation  prometheus,kube-router,backups,traefik,valkey   barman-cli-cloud,iptables,ipset
+sample-class   isolation  kube-router,traefik                             iptables,ipset
local           local      miniflux                                        -
pager           pager      prometheus-operator,ntfy                        -
platform        platform   miniflux,ntfy,backups,monitoring,traefik        barman-cli-cloud
nodes           nodes      -                                               -
+data-nodes     data-nodes -                                               -
recovery        recovery   backups                                         barman-cli-cloud
velero          recovery   backups,velero                                  barman-cli-cloud
registry        registry   actionlint                                      docker-registry
'
node_programs=(node helm postgresql-18)
node_packages=(gcc iproute2 libseccomp-dev nftables pkg-config postgresql procps)

fail() {
	echo "make interop: $*" >&2
	exit 2
}

# column NUMBER PART...: prints the distinct values in one column of the table for the given parts.
column() {
	local number=$1 part
	shift
	for part; do
		awk -v part="$part" -v n="$number" '$1 == part || $1 == "+" part { gsub(",", "\n", $n); print $n }' <<<"$table"
	done | awk '$0 != "-" && !seen[$0]++'
}

# check_packages PACKAGE...: fails if a package is missing, and prints the command that installs it. It does nothing on a
# distribution without dpkg.
check_packages() {
	command -v dpkg-query >/dev/null || return 0
	local package missing=()
	for package; do
		[[ $(dpkg-query --show --showformat='${db:Status-Status}' "$package" 2>/dev/null) == installed ]] || missing+=("$package")
	done
	((${#missing[@]} == 0)) || fail "install these packages first: apt-get install ${missing[*]}"
}

has() { [[ " ${parts[*]} " == *" $1 "* ]]; }

go_test() { INTEROP=1 go test -vet=off -count=1 "$@"; }

# run_suite SUITE: runs the chosen parts of a suite on a node.
run_suite() {
	local suite=$1 package=./test/e2e/interop node=${NODE:-} timeout=1h part labels=()
	for part in "${parts[@]}"; do
		[[ $(column 2 "$part") != "$suite" ]] || labels+=("$part")
	done
	case $suite in
	shared) timeout=3h ;;
	local | pager | platform) node= ;; # these guides start from an empty cluster
	nodes | data-nodes) package+=/nodes node= ;;
	recovery)
		package+=/nodes
		[[ -z ${CASES:-} ]] || read -ra labels <<<"$CASES"
		;;
	registry) package+=/registry node= labels=() ;;
	esac
	local filter=${labels[*]}
	NODE=$node go_test -tags=e2e -exec "'$PWD/test/framework/node/enter.sh'" -timeout=0 "$package" -v \
		-ginkgo.timeout=$timeout -ginkgo.fail-on-empty -ginkgo.silence-skips -ginkgo.label-filter="${filter// /||}"
}

mapfile -t all < <(awk 'NR > 2 && NF { print $1 }' <<<"$table")
parts=("$@")
((${#parts[@]} > 0)) || mapfile -t parts < <(printf '%s\n' "${all[@]}" | grep -v '^+')
for part in "${parts[@]}"; do
	[[ " ${all[*]#+} " == *" $part "* ]] || fail "there is no part $part: choose from ${all[*]#+}"
done
mapfile -t suites < <(column 2 "${parts[@]}")
mapfile -t programs < <(column 3 "${parts[@]}")
mapfile -t packages < <(column 4 "${parts[@]}")
if ((${#suites[@]} > 0)); then
	packages+=("${node_packages[@]}")
	[[ ${NODE:-} ]] || programs+=("${node_programs[@]}") # a kept node is already running these programs
fi
check_packages "${packages[@]}"

rm -f .figures/interop*
test/programs/install.sh "${programs[@]}"

# A failed suite does not stop the others.
failed=()
if has queue; then
	go_test -tags=e2e -parallel=3 -timeout=30m ./test/e2e/interop/queue -v || failed+=(queue)
fi
if has gitops; then
	go_test -tags=e2e ./test/e2e/interop/pruning || failed+=(pruning)
fi
if has monitoring; then
	go_test -tags=integration ./controllers/steward/{alerts,teamalert} || failed+=(alerts)
	go_test -tags=integration ./test/integration/chart -run Alerts || failed+=(chart-alerts)
fi
if ((${#suites[@]} > 0)); then
	make --no-print-directory test-image
	go build -o /dev/null ./cmd/kubectl-terdut # compiles the plugin now, so that no spec has to wait for it
fi
if has pager; then
	make --no-print-directory test-trial-image
fi
for suite in "${suites[@]}"; do
	run_suite "$suite" || failed+=("$suite")
done
((${#failed[@]} == 0)) || fail "these suites failed: ${failed[*]}"
