source ../steps.sh

apply -f ../terdut.yaml -f manifests.yaml
bootstrap_external
set_status oncall postgresql/postgres '{PostgresClusterStatus: Running}'
set_status platform pipelinerun/build "{completionTime: '2026-01-01T00:00:00Z', conditions: [$(condition Succeeded)], results: [
	{name: image, value: 'registry.example.com/invoice-bot@sha256:$(printf %064d 1)'},
	{name: attestation-digest, value: attestation}, {name: prompt-hash, value: prompt}, {name: model, value: model}]}"
start_operator --modules=terdut,steward,tend --steward-backup-store=backups

await -n payments cluster/shop-db --for=create
await -n payments rabbitmqcluster/shop-queue --for=create
await -n search cluster/repaired-db --for=create
set_status payments cluster/shop-db "{conditions: [$(condition Ready), $(condition LastBackupSucceeded)]}"
set_status payments rabbitmqcluster/shop-queue "{conditions: [$(condition AllReplicasReady)]}"
set_status search cluster/repaired-db "{conditions: [$(condition Ready)]}"
accept_route oncall scoped
accept_route payments shop
await $terdut,applications.platform.steward.sh -A --all --for=condition=Ready
await apps.tendtech.io/invoice-bot --for=jsonpath='{.status.promotion.url}'
kubectl -n tend-app-invoice-bot create serviceaccount default
hard=$(kubectl -n tend-app-invoice-bot get resourcequota/tend-caps -o jsonpath='{.spec.hard}')
set_status tend-app-invoice-bot resourcequota/tend-caps "{hard: $hard}"

# A repair by hand, after the database has run out of disk and memory.
kubectl -n search patch cluster/repaired-db --type=merge -p 'spec: {storage: {size: 50Gi}, resources: {limits: {memory: 4Gi}}}'

rotate
settle terdut.ryuvia.com $terdut
settle platform.steward.sh applications.platform.steward.sh
settle tendtech.io apps.tendtech.io
stop_operator
begin_deletion
