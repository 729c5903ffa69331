apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
mode: nftables
hostnameOverride: ${NAME}
bindAddress: ${ADDRESS}
healthzBindAddress: ""
clientConnection: {kubeconfig: "${KUBECONFIG}"}
clusterCIDR: 10.244.0.0/16
# The limits on tracked connections belong to the machine.
conntrack: {maxPerCore: 0, min: 0}
nftables: {minSyncPeriod: 100ms}
