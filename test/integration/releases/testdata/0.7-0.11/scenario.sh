source ../steps.sh
source ../neighbours.sh

kubectl create clusterrole tend-sandbox-owner --verb=get --resource=pods # in place of that of the chart
start_operator --modules=terdut,steward,tend --steward-backup-store=backups --steward-volume-backup-secret=restic \
	--steward-wait-image=registry.example.com/terdut-operator:v0.11.0 --steward-route-annotation-keys=login \
	--steward-peer={gateway,prometheus,databaseOperator,cacheOperator,queueOperator}:platform:app=peer
await $terdut -A -l leaving --for=delete
apply -f ../terdut.yaml -l leaving
await $terdut -A -l leaving --for=condition=Ready

# The grace periods of the earlier fixture have ended.
rotate 2
await -n oncall terdutserver/scoped terdutserver/mirrored --for=jsonpath='{.status.credentials.rotated}'=2

# The reconcile annotation would retry the failed migration of payments/held.
reconcile_applications payments/shop search/{repaired,wiki,blog,photos,copy,orders,invoices,store,backoffice,edited,forced}
await -n search deployment/forced --for=jsonpath='{.metadata.annotations.platform\.steward\.sh/kept-edits}'
settle tendtech.io apps.tendtech.io
kubectl annotate $terdut -A --all --overwrite terdut.ryuvia.com/reconcile=last
await $terdut -A --all --for=jsonpath='{.status.reconciled}'=last

# The drill and the requested backup have timed out since 0.7 was captured. Both start again, and reach the same step.
await -n payments sapp/shop --for=jsonpath='{.status.drill.last.result}'=DrillFailed
kubectl -n payments annotate --overwrite sapp/shop platform.steward.sh/drill=3
await_unstarted payments job/shop.drill-start
complete_job payments shop.drill-start archived=000000010000000000000009
await -n payments cluster/shop-db-drill --for=create
complete_job search wiki.backup-now restic="1 $(now)"
await -n search sapp/wiki --for=jsonpath='{.status.backup.volume.phase}'=Succeeded
kubectl -n search annotate --overwrite sapp/wiki platform.steward.sh/backup=2
await_unstarted search backup/wiki-db-requested
set_status search backup/wiki-db-requested '{phase: running}'
await -n search sapp/wiki --for=jsonpath='{.status.backup.database.message}'='copying the data'

stop_operator
begin_deletion
