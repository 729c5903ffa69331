source ../steps.sh

apply -f ../terdut.yaml -f manifests.yaml
bootstrap_external
set_status oncall cluster/postgres "{phase: Cluster in healthy state, readyInstances: 1, conditions: [$(condition Ready)]}"
start_operator
accept_route oncall scoped
await $terdut -A --all --for=condition=Ready

rotate
await -n oncall terdutserver/scoped terdutserver/mirrored --for=jsonpath='{.status.credentials.rotated}'=1
settle terdut.ryuvia.com $terdut
stop_operator
begin_deletion
