source ../steps.sh

kubectl create clusterrole tend-sandbox-owner --verb=get --resource=pods # in place of that of the chart
start_operator --modules=terdut,steward,tend --steward-backup-store=backups
await $terdut -A -l leaving --for=delete
apply -f ../terdut.yaml -l leaving
await $terdut -A --all --for=condition=Ready

# The grace periods of the earlier fixture have ended.
rotate 2
await -n oncall terdutserver/scoped terdutserver/mirrored --for=jsonpath='{.status.credentials.rotated}'=2

# The reconcile annotation would retry the failed migration.
settle terdut.ryuvia.com $terdut
settle tendtech.io apps.tendtech.io
reconcile_applications payments/shop search/{repaired,wiki}
await -n payments sapp/held --for=jsonpath='{.status.revision.wanted}'

stop_operator
begin_deletion
