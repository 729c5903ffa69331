# PersistentVolumeClaim shop-data: retained, condition "VolumeReady", needs [], after []
#   warning: spec.volume.restore.repository staging-old does not belong to this namespace, but its files are restored into this Application's volume. If that is not intended, correct the repository
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    platform.steward.sh/defaults: "3"
    platform.steward.sh/deletion-policy: Retain
    platform.steward.sh/prefixed-repository: "true"
    platform.steward.sh/restore: staging-old 2026-12-01T10:00:00+01:00
    platform.steward.sh/restore-state: pending
    platform.steward.sh/secret-filled: "true"
  labels:
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: ""
    platform.steward.sh/team: ""
    platform.steward.sh/tier: standard
  name: shop-data
  namespace: prod
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: fast
---
# ServiceAccount shop: owned, condition "WorkloadReady", needs [], after []
# ConfigMap shop: owned, condition "WorkloadReady", needs [], after []
# Deployment shop: owned, condition "WorkloadReady", needs [PersistentVolumeClaim shop-data], after [ServiceAccount shop ConfigMap shop]
#   blocked (stalled false, retry 15s): Progressing: waiting for the volume to be restored from staging-old. If this takes too long, see kubectl -n prod describe job shop.restore
# Job shop.restore: once, condition "VolumeReady", needs [PersistentVolumeClaim shop-data ServiceAccount shop], after [PersistentVolumeClaim shop-data]
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    platform.steward.sh/claim-size: 1073741824 1073741824
    platform.steward.sh/made-for: claim
    platform.steward.sh/restore: staging-old 2026-12-01T10:00:00+01:00
    platform.steward.sh/template-hash: db3c104969d03492
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop.data.restore
    platform.steward.sh/owner: ""
    platform.steward.sh/team: ""
    platform.steward.sh/tier: standard
  name: shop.restore
  namespace: prod
spec:
  backoffLimit: 6
  podFailurePolicy:
    rules:
    - action: Ignore
      onPodConditions:
      - status: "True"
        type: DisruptionTarget
    - action: FailJob
      onExitCodes:
        operator: In
        values:
        - 10
        - 12
        - 22
        - 23
        - 24
  template:
    metadata:
      annotations:
        linkerd.io/inject: disabled
        platform.steward.sh/defaults: "3"
        platform.steward.sh/made-for: staging-old
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop.data.restore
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
          >\"$TMPDIR/list\"\n}\n\n# data/.restore says whose files the volume has.
          No process sees it, because each mounts only directories of the volume.\ncase
          $(ls data/.restore 2>/dev/null) in\ndone) [ \"$(cat data/.restore/done)\"
          = \"$SOURCE\" ] && exit 0 || exit 23 ;;\nbegun) chmod -R u+rwX data/* 2>/dev/null
          ;; # an earlier attempt may have restored a directory without write permission\n*)
          [ -z \"$(find data -path data/lost+found -prune -o ! -type d -print)\" ]
          || exit 23 ;;\nesac\n\nreach\nlist\nsnapshot=$(awk 'ENVIRON[\"UNTIL\"] ==
          \"\" || $2 <= ENVIRON[\"UNTIL\"] { id = $1 } END { print id }' \"$TMPDIR/list\")\ncat
          \"$TMPDIR/table\"\n[ \"$snapshot\" ] || exit 22\n\nmkdir -p data/.restore
          && echo \"$SOURCE\" >data/.restore/begun && sync || exit 1\n# Without a
          lock, it writes nothing into the repository, which may be that of a running
          original.\nrun restic --no-lock restore \"$snapshot:/data\" --target data
          --sparse --delete --json --quiet \\\n\t--exclude /lost+found --exclude /.restore
          --include-xattr 'user.*' 2>\"$TMPDIR/errors\"\nresult=$?\n# EFS and NFS
          with root_squash refuse chown. restic goes on after each error, and counts
          them when it has reached the end.\nrefusal='\"message\":\"lchown .*: (operation
          not (permitted|supported)|permission denied|invalid argument)\"[}]'\nrefused=$(grep
          -cE \"$refusal\" \"$TMPDIR/errors\")\nif [ $result = 1 ] && tail -n 1 \"$TMPDIR/errors\"
          | grep -q \"There were $refused errors\"; then\n\techo \"the storage has
          refused the owners of $refused files\"\n\tprintf owners-refused >\"$REPORT\"\nelif
          [ $result != 0 ]; then\n\tgrep -vE \"$refusal\" \"$TMPDIR/errors\" >&2\n\tgrep
          -q -e 'no space left on device' -e 'quota exceeded' \"$TMPDIR/errors\" &&
          exit 24\n\texit $result\nfi\nsync && mv data/.restore/begun data/.restore/done
          && sync\n"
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
        - name: GOMAXPROCS
          value: "2"
        - name: PATIENCE
          value: "30"
        - name: REPORT
          value: /dev/termination-log
        - name: RESTIC_REPOSITORY
          value: s3:https://s3.amazonaws.com/unknown/staging-old
        - name: SOURCE
          value: staging-old 2026-12-01T10:00:00+01:00
        - name: TMPDIR
          value: /tmp
        - name: UNTIL
          value: "2026-12-01T09:00:00Z"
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
          readOnly: false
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
# CronJob shop.backup: owned, condition "VolumeBackupReady", needs [PersistentVolumeClaim shop-data ServiceAccount shop], after []
#   blocked (stalled false, retry 0s): Progressing: waiting for PersistentVolumeClaim shop-data to be created or restored
# PrometheusRule shop: owned, condition "MonitoringReady", needs [], after []
