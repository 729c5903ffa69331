# The fields that name an image, a ConfigMap, a PersistentVolumeClaim or a Secret.
images:
- {group: platform.steward.sh, kind: Application, path: spec/jobs/image}
- {group: platform.steward.sh, kind: Application, path: spec/jobs/sidecars/image}
- {group: platform.steward.sh, kind: Application, path: spec/migration/image}
- {group: platform.steward.sh, kind: Application, path: spec/migration/sidecars/image}
- {group: platform.steward.sh, kind: Application, path: spec/workers/image}
- {group: platform.steward.sh, kind: Application, path: spec/workers/sidecars/image}
- {group: platform.steward.sh, kind: Application, path: spec/workload/image}
- {group: platform.steward.sh, kind: Application, path: spec/workload/sidecars/image}

nameReference:
- version: v1
  kind: ConfigMap
  fieldSpecs:
  - {group: platform.steward.sh, kind: Application, path: spec/jobs/env/valueFrom/configMapKeyRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/jobs/sidecars/env/valueFrom/configMapKeyRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/jobs/sidecars/envFrom/configMapRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/migration/env/valueFrom/configMapKeyRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/migration/sidecars/env/valueFrom/configMapKeyRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/migration/sidecars/envFrom/configMapRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/workers/env/valueFrom/configMapKeyRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/workers/sidecars/env/valueFrom/configMapKeyRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/workers/sidecars/envFrom/configMapRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/workload/env/valueFrom/configMapKeyRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/workload/envFrom/configMapRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/workload/mounts/configMap}
  - {group: platform.steward.sh, kind: Application, path: spec/workload/sidecars/env/valueFrom/configMapKeyRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/workload/sidecars/envFrom/configMapRef/name}
  - {group: terdut.ryuvia.com, kind: TerdutServer, path: spec/extraEnv/valueFrom/configMapKeyRef/name}
  - {group: terdut.ryuvia.com, kind: TerdutServer, path: spec/extraVolumes/configMap/name}
  - {group: terdut.ryuvia.com, kind: TerdutServer, path: spec/extraVolumes/projected/sources/configMap/name}
- version: v1
  kind: PersistentVolumeClaim
  fieldSpecs:
  - {group: platform.steward.sh, kind: Application, path: spec/workload/mounts/claim}
- version: v1
  kind: Secret
  fieldSpecs:
  - {group: platform.steward.sh, kind: Application, path: spec/cache/secretRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/database/secretRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/jobs/env/valueFrom/secretKeyRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/jobs/sidecars/env/valueFrom/secretKeyRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/jobs/sidecars/envFrom/secretRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/migration/env/valueFrom/secretKeyRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/migration/sidecars/env/valueFrom/secretKeyRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/migration/sidecars/envFrom/secretRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/queue/secretRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/workers/env/valueFrom/secretKeyRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/workers/sidecars/env/valueFrom/secretKeyRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/workers/sidecars/envFrom/secretRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/workload/env/valueFrom/secretKeyRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/workload/envFrom/secretRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/workload/imagePullSecrets/name}
  - {group: platform.steward.sh, kind: Application, path: spec/workload/mounts/secret}
  - {group: platform.steward.sh, kind: Application, path: spec/workload/sidecars/env/valueFrom/secretKeyRef/name}
  - {group: platform.steward.sh, kind: Application, path: spec/workload/sidecars/envFrom/secretRef/name}
  - {group: tendtech.io, kind: AppClass, path: spec/git/tokenSecretRef}
  - {group: tendtech.io, kind: AppClass, path: spec/pullSecretRef}
  - {group: terdut.ryuvia.com, kind: TerdutAlertSource, path: spec/existingKeySecretRef/name}
  - {group: terdut.ryuvia.com, kind: TerdutServer, path: spec/bootstrap/adminKeySecretRef/name}
  - {group: terdut.ryuvia.com, kind: TerdutServer, path: spec/database/caSecretRef/name}
  - {group: terdut.ryuvia.com, kind: TerdutServer, path: spec/database/passwordSecretRef/name}
  - {group: terdut.ryuvia.com, kind: TerdutServer, path: spec/external/adminKeySecretRef/name}
  - {group: terdut.ryuvia.com, kind: TerdutServer, path: spec/external/caSecretRef/name}
  - {group: terdut.ryuvia.com, kind: TerdutServer, path: spec/extraEnv/valueFrom/secretKeyRef/name}
  - {group: terdut.ryuvia.com, kind: TerdutServer, path: spec/extraVolumes/csi/nodePublishSecretRef/name}
  - {group: terdut.ryuvia.com, kind: TerdutServer, path: spec/extraVolumes/projected/sources/secret/name}
  - {group: terdut.ryuvia.com, kind: TerdutServer, path: spec/extraVolumes/secret/secretName}
  - {group: terdut.ryuvia.com, kind: TerdutServer, path: spec/imagePullSecrets/name}
  - {group: terdut.ryuvia.com, kind: TerdutServer, path: spec/notify/tokenSecretRef/name}
  - {group: terdut.ryuvia.com, kind: TerdutServer, path: spec/oidc/clientSecretRef/name}
