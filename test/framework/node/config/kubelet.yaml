apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
# Nobody else is in this network.
authentication:
  anonymous: {enabled: true}
  webhook: {enabled: false}
authorization: {mode: AlwaysAllow}
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
clusterDNS: [10.96.0.10]
clusterDomain: cluster.local
resolvConf: ""
# The machine may have either version of cgroups, and need not have systemd.
failCgroupV1: false
cgroupDriver: cgroupfs
cgroupsPerQOS: false
enforceNodeAllocatable: []
failSwapOn: false
# Not to be set without CAP_SYS_RESOURCE.
oomScoreAdj: 0
volumePluginDir: /var/lib/kubelet/plugins
# An eviction would look like a fault of what is tested.
evictionHard: {memory.available: 0%, nodefs.available: 0%, nodefs.inodesFree: 0%, imagefs.available: 0%, imagefs.inodesFree: 0%}
imageGCHighThresholdPercent: 100
# Tests wait for what changes here.
syncFrequency: 5s
nodeStatusUpdateFrequency: 5s
serializeImagePulls: false
