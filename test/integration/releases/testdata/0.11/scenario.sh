source ../steps.sh
source ../neighbours.sh
plugin=$(dirname "$OPERATOR")/kubectl-terdut

site=(--steward-backup-store=backups --steward-wait-image=registry.example.com/terdut-operator:v0.11.0
	--steward-route-annotation-keys=login --steward-peer={gateway,prometheus,databaseOperator,cacheOperator,queueOperator}:platform:app=peer)

# The Applications of one namespace are created while the site has an image catalog, and no volume backups.
apply -f studio.yaml
start_operator --modules=steward "${site[@]}" --steward-image-catalog=postgresql
for name in staging preview gallery; do start_database studio $name-db; done
for claim in staging-data staging-cache gallery-data; do bind_claim studio $claim; done
await -n studio rabbitmqcluster/staging-queue --for=create
set_status studio rabbitmqcluster/staging-queue "{conditions: [$(condition AllReplicasReady), $(condition ReconcileSuccess)]}"
await -n studio sapp --all --for=condition=Ready
stop_operator

apply -f ../terdut.yaml -f manifests.yaml -f zalando.yaml -f open-class.yaml
bootstrap_external
kubectl create clusterrole tend-sandbox-owner --verb=get --resource=pods # in place of that of the chart
set_status oncall postgresql/postgres '{PostgresClusterStatus: Running}'
set_status oncall postgresql/shared '{PostgresClusterStatus: Running}'
for app in {invoice,late,notes}-bot; do
	set_status platform pipelinerun/$app "{completionTime: '2026-01-01T00:00:00Z', conditions: [$(condition Succeeded)], results: [
		{name: image, value: 'registry.example.com/$app@sha256:$(printf %064d 1)'},
		{name: attestation-digest, value: attestation}, {name: prompt-hash, value: prompt}, {name: model, value: model}]}"
done
start_operator --modules=terdut,steward,tend "${site[@]}" --steward-volume-backup-secret=restic

kubectl apply -f teams.yaml -l apply=client
apply -f teams.yaml -l apply=server
apply -f books.yaml -f maps.yaml

# The pod of a finished migration is gone, as after its node was removed.
succeed_migration books migrated
await -n books sapp/migrated --for=condition=Ready
kubectl -n books delete pod/migrated-migration

# The migration of a revert fails, and is tolerated.
succeed_migration books reverted
await -n books sapp/reverted --for=condition=Ready
kubectl -n books patch sapp/reverted --type=merge -p 'spec: {workload: {image: "registry.example.com/reverted:2"}}'
succeed_migration books reverted
"$plugin" status -n books reverted --wait --timeout 1m
kubectl -n books patch sapp/reverted --type=merge -p 'spec: {workload: {image: "registry.example.com/reverted:1"}}'
exit_migration books reverted 1
"$plugin" status -n books reverted --wait --timeout 1m

# The backups of a database and a volume move to another bucket.
start_database books ledger-db
complete_backup books ledger-db
bind_claim books ledger-data
complete_job books ledger.backup-now restic="1 $(now)"
await -n books sapp/ledger --for=condition=BackupReady
await -n books sapp/ledger --for=condition=VolumeBackupReady
kubectl -n books patch objectstore/backups --type=merge -p 'spec: {configuration: {destinationPath: "s3://library/"}}'
await -n books sapp/ledger --for=condition=BackupReady=false
await_unstarted books backup/ledger-db-first
complete_backup books ledger-db "$(date -u -d '1 hour ago' +%FT%TZ)"
await_unstarted books job/ledger.backup-now
complete_job books ledger.backup-now restic="1 $(now)"
await -n books sapp/ledger --for=condition=BackupReady
await -n books sapp/ledger --for=condition=VolumeBackupReady

# The plugin restores a copy for production.
"$plugin" restore -n books ledger --time 30m --name ledger-copy --production --timeout 2m &
restore=$!
await -n books cluster/ledger-copy-db --for=create
kubectl -n books create secret generic ledger-copy-db-app --from-literal={username=app,password=password-of-the-copy,dbname=app} \
	--from-literal={host=ledger-copy-db-rw,port=5432,uri=postgresql://app:password-of-the-copy@ledger-copy-db-rw/app}
start_database books ledger-copy-db
await -n books cluster/ledger-copy-db --for=jsonpath='{.spec.instances}'=3
start_database books ledger-copy-db
complete_backup books ledger-copy-db
wait $restore

# The plugin restores a plain copy.
"$plugin" restore -n books ledger --time 30m --name ledger-trial --timeout 2m &
restore=$!
await -n books cluster/ledger-trial-db --for=create
kubectl -n books create secret generic ledger-trial-db-app --from-literal={username=app,password=password-of-the-trial,dbname=app} \
	--from-literal={host=ledger-trial-db-rw,port=5432,uri=postgresql://app:password-of-the-trial@ledger-trial-db-rw/app}
start_database books ledger-trial-db
wait $restore

start_database maps tiles-db
complete_backup maps tiles-db
succeed_migration maps routing

start_database payments shop-db
start_database payments held-db
start_database search repaired-db
start_database search wiki-db
for name in copy orders invoices; do start_database search $name-db; done
complete_backup payments shop-db
complete_backup search wiki-db
await -n payments rabbitmqcluster/shop-queue --for=create
set_status payments rabbitmqcluster/shop-queue "{conditions: [$(condition AllReplicasReady), $(condition ReconcileSuccess)]}"
start_failover payments shop-cache
bind_claim search wiki-data
bind_claim search wiki-cache
bind_claim search photos-data
succeed_migration payments held
succeed_migration books interrupted
succeed_migration search wiki
accept_route oncall scoped
accept_route payments shop
accept_ingress search wiki
await -n search httproute/store --for=create
await -n search httproute/store --for=jsonpath='{.spec.rules[1].matches[0].path.value}'=/admin
accept_route search store
complete_job search wiki.backup-now restic="1 $(now)"
complete_job search photos.backup-now restic="1 $(now)"
await $terdut,applications.platform.steward.sh -A --all --for=condition=Ready
await apps.tendtech.io/invoice-bot --for=jsonpath='{.status.promotion.url}'
for sandbox in tend-app-{invoice,late,notes}-bot; do
	await -n $sandbox resourcequota/tend-caps --for=create
	kubectl -n $sandbox create serviceaccount default
	hard=$(kubectl -n $sandbox get resourcequota/tend-caps -o jsonpath='{.spec.hard}')
	set_status $sandbox resourcequota/tend-caps "{hard: $hard, used: $(sed -E 's/:"[^"]*"/:"0"/g' <<<"$hard")}"
done

# A service with a route runs in a sandbox whose class has no domain. The promotion of another one opens the second pull
# request.
apply -f notes-bot.yaml
accept_route tend-app-notes-bot notes-ui
await -n tend-app-notes-bot sapp --all --for=condition=Ready
kubectl patch tapp/notes-bot --type=merge -p 'spec: {promotion: {request: "1"}}'
await tapp/notes-bot --for=jsonpath='{.status.promotion.url}'

# A repair by hand, after the database has run out of disk and memory.
kubectl -n search patch cluster/repaired-db --type=merge -p 'spec: {storage: {size: 50Gi}, resources: {limits: {memory: 4Gi}}}'

# A database is lost and restored. The restore stays in the spec.
archive=$(archive_of search wiki-db)
kubectl -n search delete cluster/wiki-db
await -n search sapp/wiki --for=jsonpath='{.status.phase}'=Failed
kubectl -n search patch sapp/wiki --type=merge -p "spec: {database: {restore: {archive: $archive}}}"
start_database search wiki-db
succeed_migration search wiki
complete_backup search wiki-db
await -n search sapp/wiki --for=jsonpath='{.status.database.restored.archive}'="$archive"

# A drill passes.
complete_job payments shop.drill-start archived=000000010000000000000005
start_database payments shop-db-drill
complete_job payments shop.drill-check replayed=000000010000000000000005 query=true
await -n payments sapp/shop --for=condition=RestoreVerified
await -n payments cluster/shop-db-drill job/shop.drill-start job/shop.drill-check --for=delete

for number in 2 3; do
	kubectl -n search patch sapp/blog --type=merge \
		-p "spec: {workload: {image: 'registry.example.com/blog:$number', files: {/etc/blog/theme: theme-$number}}}"
	await -n search sapp/blog --for=jsonpath='{.status.observedGeneration}'=$number
done
kubectl -n search patch sapp/forced --type=merge -p 'spec: {workload: {image: "registry.example.com/forced:2"}}'
await -n search sapp/forced --for=jsonpath='{.status.observedGeneration}'=2

# Two team alerts are edited with syntax errors, and keep their previous rules.
await -n books prometheusrule/till.alerts --for=create
kubectl -n books patch sapp/till --type=json -p '[
	{"op": "replace", "path": "/spec/observability/alerts/2/expr", "value": "sum by (bank) (refunds_waiting > 200"},
	{"op": "replace", "path": "/spec/observability/alerts/3/expr", "value": "absent_over_time(exports_total[1h)"}]'
await -n books sapp/till --for=jsonpath='{.status.observedGeneration}'=2

# A variable is added with kubectl.
kubectl -n search set env deployment/edited TOKEN=set-by-hand

rotate
await -n oncall terdutserver/scoped terdutserver/mirrored --for=jsonpath='{.status.credentials.rotated}'=1
settle terdut.ryuvia.com $terdut
settle platform.steward.sh applications.platform.steward.sh
settle tendtech.io apps.tendtech.io
await -n payments sapp/shop --for=condition=BackupReady
await -n search sapp/wiki --for=condition=BackupReady
await -n search sapp/wiki sapp/photos --for=condition=VolumeBackupReady

# A migration fails. This comes after settle, whose annotation would start it again.
kubectl -n payments patch sapp/held --type=merge -p 'spec: {workload: {image: "registry.example.com/held:2"}}'
fail_migration payments held
await -n payments sapp/held --for=jsonpath='{.status.conditions[?(@.type=="Ready")].reason}'=MigrationFailed

# The variables that the failed migration inherits are edited afterwards, and its second attempt fails too.
kubectl -n payments patch sapp/held --type=merge -p 'spec: {workload: {env: [{name: REGION, value: eu}]}}'
fail_migration payments held
await -n payments sapp/held --for=jsonpath='{.status.conditions[?(@.type=="Ready")].reason}'=MigrationFailed

# A release with a mounted Secret, a sidecar and a stopped worker is held by its failed migration.
kubectl -n maps patch sapp/routing --type=merge -p 'spec: {workload: {image: "registry.example.com/routing:2"}}'
fail_migration maps routing
await -n maps sapp/routing --for=jsonpath='{.status.conditions[?(@.type=="Ready")].reason}'=MigrationFailed

# The pod of a migration is evicted and exits with 0, so its Job completes with an unknown result.
kubectl -n books patch sapp/interrupted --type=merge -p 'spec: {workload: {image: "registry.example.com/interrupted:2"}}'
complete_migration books interrupted
await -n books sapp/interrupted --for=jsonpath='{.status.conditions[?(@.type=="Ready")].reason}'=MigrationFailed

# A promotion is requested after the App has expired, and is rejected.
kubectl patch tapp/late-bot --type=merge -p 'spec: {expiry: "2026-01-01T00:00:00Z", promotion: {request: "1"}}'
await tapp/late-bot --for=jsonpath='{.status.conditions[?(@.type=="Promotion")].reason}'=Expired

# A server refuses the rule of a team that has a policy.
team=$(kubectl -n oncall get terdutteam/support -o jsonpath='{.status.teamID}')
admin_key=$(kubectl -n oncall get secret/external-admin -o jsonpath='{.data.key}' | base64 -d)
curl -fsS -X PUT -H "Authorization: Bearer $admin_key" "http://external.oncall.svc/api/teams/$team/escalation" \
	--json '{"repeat_count": 1, "fallback_topic": "support", "levels": [{"timeout": "10m", "targets": [{"kind": "oncall"}]}]}'
apply -f refused.yaml
await -n oncall terdutescalationrule/refused --for=jsonpath='{.status.conditions[?(@.type=="Ready")].reason}'=Invalid

# A rollback is active.
id=$(kubectl -n search get sapp/blog -o jsonpath='{.status.revision.id}')
kubectl -n search annotate sapp/blog "platform.steward.sh/rollback=from=3,id=$id,to=2"
await -n search sapp/blog --for=jsonpath='{.status.revision.running}'=2

# During another rollback, an image is set with kubectl, and corrected.
id=$(kubectl -n search get sapp/forced -o jsonpath='{.status.revision.id}')
kubectl -n search annotate sapp/forced "platform.steward.sh/rollback=from=2,id=$id,to=1"
await -n search sapp/forced --for=jsonpath='{.status.revision.running}'=1
kubectl -n search set image deployment/forced forced=registry.example.com/forced:hotfix
await -n search deployment/forced --for=jsonpath='{.spec.template.spec.containers[0].image}'=registry.example.com/forced:1

# A claim is lost, and its restore runs.
repository=$(kubectl -n search get sapp/photos -o jsonpath='{.status.volume.repository}')
delete_claim search photos-data
await -n search sapp/photos --for=jsonpath='{.status.phase}'=Failed
kubectl -n search patch sapp/photos --type=merge -p "spec: {volume: {restore: {repository: $repository}}}"
bind_claim search photos-data
start_job search photos.restore

# A second drill restores its copy.
kubectl -n payments annotate sapp/shop platform.steward.sh/drill=2
complete_job payments shop.drill-start archived=000000010000000000000009
await -n payments cluster/shop-db-drill --for=create
kubectl -n payments run shop-db-drill-1-full-recovery --image=ghcr.io/cloudnative-pg/postgresql:17 --labels=cnpg.io/cluster=shop-db-drill

# A requested backup copies the database. The volume comes next.
kubectl -n search annotate sapp/wiki platform.steward.sh/backup=1
await -n search backup/wiki-db-requested --for=create
set_status search backup/wiki-db-requested '{phase: running}'
await -n search sapp/wiki --for=jsonpath='{.status.backup.database.message}'='copying the data'

# A switch of databases has stopped all processes, and waits for a pod.
to_copy='database: {version: null, backup: null, secretRef: {name: copy-db-app}}'
start_pod search orders orders-old
kubectl -n search patch sapp/orders --type=merge -p "spec: {$to_copy}"
await -n search deployment/orders deployment/orders-mail --for=jsonpath='{.spec.replicas}'=0
await -n search cronjob/orders-report --for=jsonpath='{.spec.suspend}'=true

# A requested rollback has crossed a switch.
kubectl -n search patch sapp/invoices --type=merge -p "spec: {$to_copy}"
await -n search sapp/invoices --for=jsonpath='{.status.observedGeneration}'=2
id=$(kubectl -n search get sapp/invoices -o jsonpath='{.status.revision.id}')
kubectl -n search annotate sapp/invoices "platform.steward.sh/rollback=from=2,id=$id,to=1"
await -n search sapp/invoices --for=jsonpath='{.status.conditions[?(@.type=="Ready")].reason}'=RolledBack
await -n search deployment/invoices \
	--for=jsonpath='{.spec.template.spec.containers[0].env[?(@.name=="PGHOST")].valueFrom.secretKeyRef.name}'=invoices-db-app
await -n search deployment/invoices-mail --for=jsonpath='{.status.availableReplicas}'=1

# A protected path waits for its successor, whose route no Gateway has accepted.
apply -f successor.yaml
await -n search httproute/backoffice --for=create
await -n search sapp/backoffice --for=jsonpath='{.status.conditions[?(@.type=="Ready")].reason}'=RouteNotAccepted
kubectl -n search patch sapp/store --type=merge -p 'spec: {workers: null}'
await -n search sapp/store --for=jsonpath='{.status.observedGeneration}'=2

kubectl -n search annotate --overwrite sapp/{blog,forced,photos,orders,invoices,store,backoffice} platform.steward.sh/reconcile=last
await -n search sapp/{blog,forced,photos,orders,invoices,store,backoffice} --for=jsonpath='{.status.reconciled}'=last

stop_operator
begin_deletion
