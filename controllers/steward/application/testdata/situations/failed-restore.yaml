# PersistentVolumeClaim shop-data: retained, condition "VolumeReady", needs [], after []
#   warning: spec.volume.restore.repository staging-old does not belong to this namespace, but its files are restored into this Application's volume. If that is not intended, correct the repository
# ServiceAccount shop: owned, condition "WorkloadReady", needs [], after []
# ConfigMap shop: owned, condition "WorkloadReady", needs [], after []
# Deployment shop: owned, condition "WorkloadReady", needs [PersistentVolumeClaim shop-data], after [ServiceAccount shop ConfigMap shop]
#   blocked (stalled true, retry 0s): RestoreFailed: the restore of the volume from staging-old has failed: the password in Secret restic does not open the repository. Put the repository's original password back into the Secret. See kubectl -n prod logs job/shop.restore, and try again with kubectl terdut reconcile -n prod application/shop
# Job shop.restore: once, condition "VolumeReady", needs [PersistentVolumeClaim shop-data ServiceAccount shop], after [PersistentVolumeClaim shop-data]
# CronJob shop.backup: owned, condition "VolumeBackupReady", needs [PersistentVolumeClaim shop-data ServiceAccount shop], after []
#   blocked (stalled false, retry 0s): Progressing: waiting for PersistentVolumeClaim shop-data to be created or restored
# PrometheusRule shop: owned, condition "MonitoringReady", needs [], after []
