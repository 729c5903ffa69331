# Steps that the scenarios take in place of other operators and of Kubernetes' controllers. They need steps.sh.

now() { date -u +%FT%TZ; }

# start_database NAMESPACE NAME reports all instances of a Cluster as healthy.
start_database() {
	local instances image major names
	await -n "$1" "cluster/$2" --for=create
	instances=$(kubectl -n "$1" get "cluster/$2" -o jsonpath='{.spec.instances}')
	image=$(kubectl -n "$1" get "cluster/$2" -o jsonpath='{.spec.imageName}')
	major=$(kubectl -n "$1" get "cluster/$2" -o jsonpath='{.spec.imageCatalogRef.major}')
	[[ -z $major ]] || image=$(kubectl get clusterimagecatalog/postgresql -o jsonpath="{.spec.images[?(@.major==$major)].image}")
	image=${image:-ghcr.io/cloudnative-pg/postgresql:18.0-system-trixie}
	major=${image##*:}
	names=$(seq -s, -f "$2-%g" "$instances")
	set_status "$1" "cluster/$2" "{phase: Cluster in healthy state, instances: $instances, readyInstances: $instances,
		instanceNames: [$names], instancesStatus: {healthy: [$names]}, currentPrimary: $2-1, targetPrimary: $2-1,
		image: '$image', pgDataImageInfo: {image: '$image', majorVersion: ${major%%[.-]*}}, conditions: [$(condition Ready)]}"
}

# archive_of NAMESPACE NAME prints the folder that a Cluster writes to.
archive_of() { kubectl -n "$1" get "cluster/$2" -o jsonpath='{.spec.plugins[0].parameters.serverName}'; }

# complete_backup NAMESPACE NAME [TIME] completes the first backup of a Cluster, which can be restored from that time or from now.
complete_backup() {
	local archive
	archive=$(archive_of "$1" "$2")
	await -n "$1" "backup/$2-first" --for=create
	set_status "$1" "backup/$2-first" '{phase: completed}'
	set_status "$1" "cluster/$2" "{conditions: [$(condition Ready), $(condition ContinuousArchiving), $(condition LastBackupSucceeded)]}"
	set_status "$1" objectstore/backups "{serverRecoveryWindow: {$archive: {firstRecoverabilityPoint: '${3:-$(now)}', lastSuccessfulBackupTime: '$(now)'}}}"
}

# start_failover NAMESPACE NAME creates the ready pods of a RedisFailover. The first server is the master.
start_failover() {
	local pod role
	await -n "$1" "redisfailover/$2" --for=create
	for pod in "rfr-$2-"{0,1,2} "rfs-$2-"{0,1,2}; do
		case $pod in
		rfr-*-0) role=,redisfailovers-role=master ;;
		rfr-*) role=,redisfailovers-role=slave ;;
		*) role= ;;
		esac
		kubectl -n "$1" run "$pod" --image=docker.io/valkey/valkey:8.1 --labels="redisfailovers.databases.spotahome.com/name=$2$role"
		set_status "$1" "pod/$pod" "{phase: Running, conditions: [{type: Ready, status: 'True'}]}"
	done
}

# bind_claim NAMESPACE NAME
bind_claim() {
	await -n "$1" "pvc/$2" --for=create
	set_status "$1" "pvc/$2" '{phase: Bound}'
}

# await_unstarted NAMESPACE KIND/NAME waits for a Job or Backup that has no status. An earlier one has the same name.
await_unstarted() {
	local attempt
	for attempt in {1..120}; do
		case $(kubectl -n "$1" get "$2" --ignore-not-found -o jsonpath='{.kind}{.status}') in
		'Job{}' | Backup) return 0 ;;
		esac
		sleep 0.5
	done
	echo "no new $2 after $attempt attempts" >&2
	return 1
}

# await_migration NAMESPACE APPLICATION waits for a new Job, and deletes the previous Job's pod in place of the garbage collector.
await_migration() {
	await_unstarted "$1" "job/$2-migration"
	kubectl -n "$1" delete "pod/$2-migration" --ignore-not-found
}

# succeed_migration NAMESPACE APPLICATION runs a migration whose pod exits with 0.
succeed_migration() {
	await_migration "$1" "$2"
	complete_job "$1" "$2-migration" "$2-migration="
}

# complete_migration NAMESPACE APPLICATION completes a Job without a pod. Since 0.9, that counts as an interrupted migration.
complete_migration() {
	await_migration "$1" "$2"
	set_status "$1" "job/$2-migration" "{startTime: '$(now)', completionTime: '$(now)', succeeded: 1,
		conditions: [{type: SuccessCriteriaMet, status: 'True'}, {type: Complete, status: 'True'}]}"
}

# fail_migration NAMESPACE APPLICATION
fail_migration() {
	local failure="status: 'True', reason: BackoffLimitExceeded"
	await_migration "$1" "$2"
	set_status "$1" "job/$2-migration" "{startTime: '$(now)', failed: 1, conditions: [{type: FailureTarget, $failure}, {type: Failed, $failure}]}"
}

# exit_migration NAMESPACE APPLICATION CODE fails a migration whose pod stays, with the exit code of its program.
exit_migration() {
	local job=$2-migration failure="status: 'True', reason: BackoffLimitExceeded"
	await_migration "$1" "$2"
	start_job "$1" "$job"
	set_status "$1" "pod/$job" "{phase: Failed, containerStatuses: [{name: $job, state: {terminated: {exitCode: $3, reason: Error}}}]}"
	set_status "$1" "job/$job" "{active: 0, failed: 1, conditions: [{type: FailureTarget, $failure}, {type: Failed, $failure}]}"
}

# delete_claim NAMESPACE NAME deletes a claim that no pod uses.
delete_claim() {
	kubectl -n "$1" delete "pvc/$2" --wait=false
	kubectl -n "$1" patch "pvc/$2" --type=merge -p 'metadata: {finalizers: null}'
}

# accept_ingress NAMESPACE NAME gives an Ingress an address.
accept_ingress() {
	await -n "$1" "ingress/$2" --for=create
	set_status "$1" "ingress/$2" '{loadBalancer: {ingress: [{hostname: edge.example.com}]}}'
}

# start_job NAMESPACE NAME creates the running pod of a Job. The pod has the name of the Job.
start_job() {
	await -n "$1" "job/$2" --for=create
	await -n "$1" "pod/$2" --for=delete
	kubectl -n "$1" get "job/$2" -o jsonpath='apiVersion: v1
kind: Pod
metadata:
  name: {.metadata.name}
  labels: {.spec.template.metadata.labels}
  annotations: {.spec.template.metadata.annotations}
  ownerReferences:
    - apiVersion: batch/v1
      kind: Job
      name: {.metadata.name}
      uid: {.metadata.uid}
      controller: true
spec: {.spec.template.spec}' | kubectl -n "$1" create -f -
	set_status "$1" "pod/$2" '{phase: Running}'
	set_status "$1" "job/$2" "{startTime: '$(now)', active: 1}"
}

# start_pod NAMESPACE DEPLOYMENT NAME creates a running pod from the template of a Deployment.
start_pod() {
	kubectl -n "$1" get "deployment/$2" -o jsonpath="apiVersion: v1
kind: Pod
metadata:
  name: $3
  labels: {.spec.template.metadata.labels}
spec: {.spec.template.spec}" | kubectl -n "$1" create -f -
	set_status "$1" "pod/$3" '{phase: Running}'
}

# complete_job NAMESPACE NAME CONTAINER=MESSAGE... runs a Job whose containers succeed with these termination messages.
complete_job() {
	local report containers=
	start_job "$1" "$2"
	for report in "${@:3}"; do
		containers+="{name: ${report%%=*}, state: {terminated: {exitCode: 0, finishedAt: '$(now)', message: '${report#*=}'}}},"
	done
	set_status "$1" "pod/$2" "{phase: Succeeded, containerStatuses: [$containers]}"
	# The operator may have read the messages, and deleted the Job.
	set_status "$1" "job/$2" "{completionTime: '$(now)', active: 0, succeeded: 1,
		conditions: [{type: SuccessCriteriaMet, status: 'True'}, {type: Complete, status: 'True'}]}" || await -n "$1" "job/$2" --for=delete
}
