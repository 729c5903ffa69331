# Steps of the scenarios. The capture sets KUBECONFIG, OPERATOR, http_proxy and a temporary HOME.
set -eEuo pipefail

terdut=terdutservers,terdutteams,terdutescalationrules,terdutdeadmanswitches,terdutalertsources

# start_operator [FLAGS]
start_operator() {
	"$OPERATOR" --server-proxy="$http_proxy" --test-allow-loopback-servers --resync=5s \
		--metrics-bind-address=0 --health-probe-bind-address=0 "$@" 2>"$HOME/operator.log" &
	operator=$!
	trap 'kill $operator; tail -n 5 "$HOME/operator.log"; kubectl get $terdut,sapp,tapp -A -o wide' EXIT
}

stop_operator() {
	trap - EXIT
	kill "$operator"
	wait "$operator"
}

apply() { kubectl apply --server-side "$@"; }
await() { kubectl wait --timeout=60s "$@"; }

# set_status NAMESPACE KIND/NAME STATUS writes a status in place of another operator.
set_status() { kubectl -n "$1" patch "$2" --subresource=status --type=merge -p "status: $3"; }

# condition TYPE [GENERATION] prints a condition that is True.
condition() { echo "{type: $1, status: 'True', reason: $1, message: '', observedGeneration: ${2:-1}, lastTransitionTime: '2026-01-01T00:00:00Z'}"; }

# bootstrap_external sets up the external server, and puts the key of its administrator into a Secret.
bootstrap_external() {
	local key
	key=$(curl -fsS --json '{"username": "alice", "email": "alice@example.com"}' http://external.oncall.svc/api/bootstrap | grep -oE '[0-9a-f]{64}')
	kubectl -n oncall create secret generic external-admin --from-literal=key="$key"
}

# settle DOMAIN KINDS has all objects reconciled once more, and waits until they are Ready.
settle() {
	local token=$RANDOM
	kubectl annotate "$2" -A -l '!leaving' --overwrite "$1/reconcile=$token"
	await "$2" -A -l '!leaving' --for=jsonpath='{.status.reconciled}'=$token
	await "$2" -A -l '!leaving' --for=condition=Ready
}

# reconcile_applications NAMESPACE/NAME... has Applications reconciled once more, whether or not they are Ready.
reconcile_applications() {
	local app token=$RANDOM
	for app; do
		kubectl -n "${app%/*}" annotate "sapp/${app#*/}" --overwrite platform.steward.sh/reconcile=$token
		await -n "${app%/*}" "sapp/${app#*/}" --for=jsonpath='{.status.reconciled}'=$token
	done
}

# rotate [TOKEN] replaces a webhook key and the operator's keys, whose grace periods then run.
rotate() {
	local token=${1:-1}
	kubectl -n payments annotate --overwrite terdutalertsource/rotated terdut.ryuvia.com/rotate="$token"
	kubectl -n oncall annotate --overwrite terdutserver/scoped terdutserver/mirrored terdut.ryuvia.com/rotate="$token"
	await -n payments terdutalertsource/rotated --for=jsonpath='{.status.rotated}'="$token"
}

# begin_deletion deletes objects while no operator runs, so that their finalizers stay.
begin_deletion() { kubectl delete $terdut -A -l leaving --wait=false; }

# accept_route NAMESPACE NAME accepts an HTTPRoute in place of its Gateway.
accept_route() {
	local parent generation
	await -n "$1" "httproute/$2" --for=create
	parent=$(kubectl -n "$1" get "httproute/$2" -o jsonpath='{.spec.parentRefs[0]}')
	generation=$(kubectl -n "$1" get "httproute/$2" -o jsonpath='{.metadata.generation}')
	set_status "$1" "httproute/$2" "{parents: [{parentRef: $parent, controllerName: example.com/gateway,
		conditions: [$(condition Accepted "$generation"), $(condition ResolvedRefs "$generation")]}]}"
}
