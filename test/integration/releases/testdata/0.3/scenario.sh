source ../steps.sh
source ../neighbours.sh

apply -f ../terdut.yaml -f manifests.yaml
bootstrap_external
kubectl create clusterrole tend-sandbox-owner --verb=get --resource=pods # in place of that of the chart
set_status oncall postgresql/postgres '{PostgresClusterStatus: Running}'
set_status platform pipelinerun/build "{completionTime: '2026-01-01T00:00:00Z', conditions: [$(condition Succeeded)], results: [
	{name: image, value: 'registry.example.com/invoice-bot@sha256:$(printf %064d 1)'},
	{name: attestation-digest, value: attestation}, {name: prompt-hash, value: prompt}, {name: model, value: model}]}"
start_operator --modules=terdut,steward,tend --steward-backup-store=backups

start_database payments shop-db
start_database payments held-db
start_database search repaired-db
start_database search wiki-db
complete_backup payments shop-db
complete_backup search wiki-db
await -n payments rabbitmqcluster/shop-queue --for=create
set_status payments rabbitmqcluster/shop-queue "{conditions: [$(condition AllReplicasReady), $(condition ReconcileSuccess)]}"
start_failover payments shop-cache
bind_claim search wiki-data
bind_claim search wiki-cache
complete_migration payments held
complete_migration search wiki
accept_route oncall scoped
accept_route payments shop
await $terdut,applications.platform.steward.sh -A --all --for=condition=Ready
await apps.tendtech.io/invoice-bot --for=jsonpath='{.status.promotion.url}'
kubectl -n tend-app-invoice-bot create serviceaccount default
hard=$(kubectl -n tend-app-invoice-bot get resourcequota/tend-caps -o jsonpath='{.spec.hard}')
set_status tend-app-invoice-bot resourcequota/tend-caps "{hard: $hard}"

# A repair by hand, after the database has run out of disk and memory.
kubectl -n search patch cluster/repaired-db --type=merge -p 'spec: {storage: {size: 50Gi}, resources: {limits: {memory: 4Gi}}}'

# A database is lost and restored. The restore stays in the spec.
archive=$(archive_of search wiki-db)
kubectl -n search delete cluster/wiki-db
await -n search sapp/wiki --for=jsonpath='{.status.phase}'=Failed
kubectl -n search patch sapp/wiki --type=merge -p "spec: {database: {restore: {archive: $archive}}}"
start_database search wiki-db
complete_migration search wiki
complete_backup search wiki-db
await -n search sapp/wiki --for=jsonpath='{.status.database.restored.archive}'="$archive"

rotate
settle terdut.ryuvia.com $terdut
settle platform.steward.sh applications.platform.steward.sh
settle tendtech.io apps.tendtech.io
await -n payments sapp/shop --for=condition=BackupReady
await -n search sapp/wiki --for=condition=BackupReady

# A migration fails. This comes after settle, whose annotation would start it again.
kubectl -n payments patch sapp/held --type=merge -p 'spec: {workload: {image: "registry.example.com/held:2"}}'
fail_migration payments held
await -n payments sapp/held --for=jsonpath='{.status.conditions[?(@.type=="Ready")].reason}'=MigrationFailed

stop_operator
begin_deletion
