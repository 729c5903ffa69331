# Cluster shop-db: retained, condition "DatabaseReady", needs [], after []
# ScheduledBackup shop-db: owned, condition "BackupReady", needs [Cluster shop-db], after []
# Backup shop-db-first: once, condition "BackupReady", needs [Cluster shop-db], after []
# PersistentVolumeClaim shop-data: retained, condition "VolumeReady", needs [], after []
# ServiceAccount shop: owned, condition "WorkloadReady", needs [], after []
# ConfigMap shop: owned, condition "WorkloadReady", needs [], after []
# Deployment shop: owned, condition "WorkloadReady", needs [Cluster shop-db PersistentVolumeClaim shop-data], after [ServiceAccount shop ConfigMap shop]
#   blocked (stalled false, retry 0s): SecretNotFound: the pods will start once the database's operator has written the credentials to Secret "shop-db-app"; this is normal only at first
# CronJob shop.backup: owned, condition "VolumeBackupReady", needs [PersistentVolumeClaim shop-data ServiceAccount shop], after []
apiVersion: batch/v1
kind: CronJob
metadata:
  annotations:
    platform.steward.sh/made-for: restic_prod.shop-data-20261203t091200-dd1b3c
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop.data.backup
    platform.steward.sh/owner: ""
    platform.steward.sh/team: ""
    platform.steward.sh/tier: standard
  name: shop.backup
  namespace: prod
spec:
  concurrencyPolicy: Forbid
  jobTemplate:
    metadata:
      labels:
        platform.steward.sh/application: shop.data.backup
    spec:
      activeDeadlineSeconds: 43200
      backoffLimit: 0
      podFailurePolicy:
        rules:
        - action: Ignore
          onPodConditions:
          - status: "True"
            type: DisruptionTarget
      template:
        metadata:
          annotations:
            linkerd.io/inject: disabled
            platform.steward.sh/defaults: "3"
            platform.steward.sh/made-for: restic_prod.shop-data-20261203t091200-dd1b3c
          labels:
            app.kubernetes.io/instance: shop
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: shop
            platform.steward.sh/application: shop.data.backup
            platform.steward.sh/volume: shop-data
            sidecar.istio.io/inject: "false"
        spec:
          affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - labelSelector:
                  matchLabels:
                    platform.steward.sh/volume: shop-data
                topologyKey: kubernetes.io/hostname
          automountServiceAccountToken: false
          containers:
          - command:
            - /bin/sh
            - -c
            - "# The volume is ./data. Exit codes from 20 on are ours, and the others
              are those of restic.\nset -u\nexport TZ=UTC RESTIC_CACHE_DIR=\"$TMPDIR/cache\"\ntrap
              'kill $! 2>/dev/null; wait; exit 143' TERM # restic then removes its
              lock\n\n# run passes signals on to a command.\nrun() {\n\t\"$@\" &\n\twait
              $!\n}\n\n# reach ends the script unless the repository opens. By itself,
              restic would try for 15 minutes.\nreach() {\n\trun timeout \"$PATIENCE\"
              restic --no-lock cat config >/dev/null\n\tcode=$?\n\tcase $code in 0)
              ;; 10 | 12) exit $code ;; *) exit 21 ;; esac\n}\n\n# list writes the
              ID and the time of each complete snapshot into $TMPDIR/list, the oldest
              first.\nlist() {\n\trun restic --no-lock snapshots --compact --tag complete
              >\"$TMPDIR/table\" || exit\n\tawk '$2 ~ /^[0-9]+-[0-9]+-[0-9]+$/ { print
              $1, $2 \"T\" $3 \"Z\" }' \"$TMPDIR/table\" >\"$TMPDIR/list\"\n}\n\n#
              locking runs restic, and outwaits the lock of a pod that was killed:
              that is stale after 30 minutes.\nlocking() {\n\trun restic \"$@\"\n\tcode=$?
              tries=0\n\twhile [ $code = 11 ] && [ $tries -lt 35 ]; do\n\t\trun restic
              unlock\n\t\trun restic --retry-lock 1m \"$@\"\n\t\tcode=$? tries=$((tries
              + 1))\n\tdone\n\treturn $code\n}\n\n[ \"$POD_NAMESPACE\" = \"$CLAIM_NAMESPACE\"
              ] || exit 20 # a copy of this Job must not touch the repository of the
              original\nrun timeout \"$PATIENCE\" restic init >/dev/null 2>&1  # it
              fails for a repository that exists\nreach\n\n# A snapshot reuses data
              without reading it, so the check comes first. Failed runs then displace
              no intact snapshot either.\nrun restic --no-lock check --quiet --with-cache
              2>\"$TMPDIR/errors\"\nresult=$?\ncat \"$TMPDIR/errors\" >&2\nif [ $result
              != 0 ]; then\n\tgrep -q 'repository contains errors' \"$TMPDIR/errors\"
              && exit 25\n\texit $result\nfi\n\nlocking backup --host volume --exclude
              \"${PWD%/}/data/lost+found\" --exclude \"${PWD%/}/data/.restore\" data
              >\"$TMPDIR/log\"\nresult=$?\ncat \"$TMPDIR/log\"\ncase $result in\n0)
              locking tag --add \"${TAGS:-complete}\" \"$(awk '$1 == \"snapshot\"
              && $3 == \"saved\" { print $2 }' \"$TMPDIR/log\")\" || exit ;;\n3) ;;
              # a snapshot with unread files has no tag: it is never restored, and
              displaces no complete one\n*) exit $result ;;\nesac\nlocking forget
              --quiet --group-by tags --keep-last \"$KEEP\" --prune || exit\nlist\nawk
              'NR == 1 { first = $2 } END { print NR, first }' \"$TMPDIR/list\" >\"$REPORT\"\nexit
              $result\n"
            env:
            - name: RESTIC_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: restic
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.namespace
            - name: CLAIM_NAMESPACE
              value: prod
            - name: GOMAXPROCS
              value: "2"
            - name: KEEP
              value: "14"
            - name: PATIENCE
              value: "30"
            - name: REPORT
              value: /dev/termination-log
            - name: RESTIC_REPOSITORY
              value: s3:https://s3.amazonaws.com/unknown/restic_prod.shop-data-20261203t091200-dd1b3c
            - name: TMPDIR
              value: /tmp
            image: docker.io/restic/restic:0.18.1
            name: restic
            resources:
              requests:
                cpu: "0"
                memory: 128Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                add:
                - CHOWN
                - DAC_OVERRIDE
                - FOWNER
                - FSETID
                drop:
                - ALL
            volumeMounts:
            - mountPath: /data
              name: data
              readOnly: true
            - mountPath: /tmp
              name: tmp
            workingDir: /
          enableServiceLinks: false
          restartPolicy: Never
          securityContext:
            fsGroup: 1000
            fsGroupChangePolicy: OnRootMismatch
            runAsNonRoot: false
            runAsUser: 0
            seccompProfile:
              type: RuntimeDefault
          serviceAccountName: shop
          volumes:
          - emptyDir: {}
            name: tmp
          - name: data
            persistentVolumeClaim:
              claimName: shop-data
  schedule: 0 2 * * *
  successfulJobsHistoryLimit: 1
  suspend: true
  timeZone: Etc/UTC
---
# Job shop.backup-now: once, condition "VolumeBackupReady", needs [PersistentVolumeClaim shop-data ServiceAccount shop], after [CronJob shop.backup]
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    platform.steward.sh/made-for: restic_prod.shop-data-20261203t091200-dd1b3c request
      011ac006e95f049a
    platform.steward.sh/template-hash: b01448a8b7e98a4a
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop.data.backup
    platform.steward.sh/owner: ""
    platform.steward.sh/team: ""
    platform.steward.sh/tier: standard
  name: shop.backup-now
  namespace: prod
spec:
  activeDeadlineSeconds: 43200
  backoffLimit: 0
  podFailurePolicy:
    rules:
    - action: Ignore
      onPodConditions:
      - status: "True"
        type: DisruptionTarget
  template:
    metadata:
      annotations:
        linkerd.io/inject: disabled
        platform.steward.sh/defaults: "3"
        platform.steward.sh/made-for: restic_prod.shop-data-20261203t091200-dd1b3c
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop.data.backup
        platform.steward.sh/volume: shop-data
        sidecar.istio.io/inject: "false"
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                platform.steward.sh/volume: shop-data
            topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
      - command:
        - /bin/sh
        - -c
        - "# The volume is ./data. Exit codes from 20 on are ours, and the others
          are those of restic.\nset -u\nexport TZ=UTC RESTIC_CACHE_DIR=\"$TMPDIR/cache\"\ntrap
          'kill $! 2>/dev/null; wait; exit 143' TERM # restic then removes its lock\n\n#
          run passes signals on to a command.\nrun() {\n\t\"$@\" &\n\twait $!\n}\n\n#
          reach ends the script unless the repository opens. By itself, restic would
          try for 15 minutes.\nreach() {\n\trun timeout \"$PATIENCE\" restic --no-lock
          cat config >/dev/null\n\tcode=$?\n\tcase $code in 0) ;; 10 | 12) exit $code
          ;; *) exit 21 ;; esac\n}\n\n# list writes the ID and the time of each complete
          snapshot into $TMPDIR/list, the oldest first.\nlist() {\n\trun restic --no-lock
          snapshots --compact --tag complete >\"$TMPDIR/table\" || exit\n\tawk '$2
          ~ /^[0-9]+-[0-9]+-[0-9]+$/ { print $1, $2 \"T\" $3 \"Z\" }' \"$TMPDIR/table\"
          >\"$TMPDIR/list\"\n}\n\n# locking runs restic, and outwaits the lock of
          a pod that was killed: that is stale after 30 minutes.\nlocking() {\n\trun
          restic \"$@\"\n\tcode=$? tries=0\n\twhile [ $code = 11 ] && [ $tries -lt
          35 ]; do\n\t\trun restic unlock\n\t\trun restic --retry-lock 1m \"$@\"\n\t\tcode=$?
          tries=$((tries + 1))\n\tdone\n\treturn $code\n}\n\n[ \"$POD_NAMESPACE\"
          = \"$CLAIM_NAMESPACE\" ] || exit 20 # a copy of this Job must not touch
          the repository of the original\nrun timeout \"$PATIENCE\" restic init >/dev/null
          2>&1  # it fails for a repository that exists\nreach\n\n# A snapshot reuses
          data without reading it, so the check comes first. Failed runs then displace
          no intact snapshot either.\nrun restic --no-lock check --quiet --with-cache
          2>\"$TMPDIR/errors\"\nresult=$?\ncat \"$TMPDIR/errors\" >&2\nif [ $result
          != 0 ]; then\n\tgrep -q 'repository contains errors' \"$TMPDIR/errors\"
          && exit 25\n\texit $result\nfi\n\nlocking backup --host volume --exclude
          \"${PWD%/}/data/lost+found\" --exclude \"${PWD%/}/data/.restore\" data >\"$TMPDIR/log\"\nresult=$?\ncat
          \"$TMPDIR/log\"\ncase $result in\n0) locking tag --add \"${TAGS:-complete}\"
          \"$(awk '$1 == \"snapshot\" && $3 == \"saved\" { print $2 }' \"$TMPDIR/log\")\"
          || exit ;;\n3) ;; # a snapshot with unread files has no tag: it is never
          restored, and displaces no complete one\n*) exit $result ;;\nesac\nlocking
          forget --quiet --group-by tags --keep-last \"$KEEP\" --prune || exit\nlist\nawk
          'NR == 1 { first = $2 } END { print NR, first }' \"$TMPDIR/list\" >\"$REPORT\"\nexit
          $result\n"
        env:
        - name: RESTIC_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: restic
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
        - name: CLAIM_NAMESPACE
          value: prod
        - name: GOMAXPROCS
          value: "2"
        - name: KEEP
          value: "14"
        - name: PATIENCE
          value: "30"
        - name: REPORT
          value: /dev/termination-log
        - name: RESTIC_REPOSITORY
          value: s3:https://s3.amazonaws.com/unknown/restic_prod.shop-data-20261203t091200-dd1b3c
        - name: TAGS
          value: complete,requested
        - name: TMPDIR
          value: /tmp
        image: docker.io/restic/restic:0.18.1
        name: restic
        resources:
          requests:
            cpu: "0"
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            add:
            - CHOWN
            - DAC_OVERRIDE
            - FOWNER
            - FSETID
            drop:
            - ALL
        volumeMounts:
        - mountPath: /data
          name: data
          readOnly: true
        - mountPath: /tmp
          name: tmp
        workingDir: /
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: false
        runAsUser: 0
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: shop
      volumes:
      - emptyDir: {}
        name: tmp
      - name: data
        persistentVolumeClaim:
          claimName: shop-data
---
# PrometheusRule shop: owned, condition "MonitoringReady", needs [], after []
# PodMonitor shop-db: owned, condition "MonitoringReady", needs [Cluster shop-db], after []
