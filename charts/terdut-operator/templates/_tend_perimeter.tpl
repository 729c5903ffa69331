{{/*
terdut.tend.perimeter converts the modules.tend.perimeter values into the network policies of the AppClass that the
chart creates.
*/}}
{{- define "terdut.tend.perimeter" }}
{{- $dns := .dns | default dict }}
{{- $edge := concat (.edge | default list) (.operators | default list) }}
policies:
  {{- if .cilium }}
  {{- $namespace := "k8s:io.kubernetes.pod.namespace" }}
  - kind: CiliumNetworkPolicy
    name: default-deny # denies all traffic except between pods of the sandbox
    spec:
      endpointSelector: {}
      ingress: [{fromEndpoints: [{}]}]
      egress: [{toEndpoints: [{}]}]
  - kind: CiliumNetworkPolicy
    name: platform-gateways-allow
    spec:
      endpointSelector: {}
      egress:
        - toEndpoints: [{matchLabels: { {{ $namespace }}: kube-system, k8s:k8s-app: kube-dns}}]
          toPorts: [{ports: [{port: "53", protocol: ANY}]}]
        {{- with $dns.cidrs }}
        - toCIDR: {{ toJson . }}
          toPorts: [{ports: [{port: "53", protocol: ANY}]}]
        - toEntities: [host] # Cilium's CIDR rules do not match the node
          toPorts: [{ports: [{port: "53", protocol: ANY}]}]
        {{- end }}
        {{- with $dns.namespaces }}
        - toEndpoints: [{matchExpressions: [{key: {{ $namespace }}, operator: In, values: {{ toJson . }}}]}]
          toPorts: [{ports: [{port: "53", protocol: ANY}, {port: "5353", protocol: ANY}]}]
        {{- end }}
        {{- with .gateways }}
        - toEndpoints: [{matchExpressions: [{key: {{ $namespace }}, operator: In, values: {{ toJson . }}}]}]
        {{- end }}
  - kind: CiliumNetworkPolicy
    name: edge-ingress-allow
    spec:
      endpointSelector: {}
      ingress:
        - fromEntities: [ingress] # Cilium's built-in Gateways
        {{- with $edge }}
        - fromEndpoints: [{matchExpressions: [{key: {{ $namespace }}, operator: In, values: {{ toJson . }}}]}]
        {{- end }}
  {{- if .apiServer }}
  - kind: CiliumNetworkPolicy
    name: database-api-server-allow
    spec:
      endpointSelector: {matchExpressions: [{key: cnpg.io/cluster, operator: Exists}]}
      egress: [{toEntities: [kube-apiserver], toPorts: [{ports: [{port: "443", protocol: TCP}, {port: "6443", protocol: TCP}]}]}]
  {{- end }}
  {{- else }}
  {{- $namespace := "kubernetes.io/metadata.name" }}
  - kind: NetworkPolicy
    name: default-deny # denies all traffic except between pods of the sandbox
    spec:
      podSelector: {}
      policyTypes: [Ingress, Egress]
      ingress: [{from: [{podSelector: {}}]}]
      egress: [{to: [{podSelector: {}}]}]
  - kind: NetworkPolicy
    name: platform-gateways-allow
    spec:
      podSelector: {}
      policyTypes: [Egress]
      egress:
        - to: [{namespaceSelector: {matchLabels: { {{ $namespace }}: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}]
          ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
        {{- range $dns.cidrs }}
        - to: [{ipBlock: {cidr: {{ quote . }}}}]
          ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
        {{- end }}
        {{- with $dns.namespaces }}
        - to: [{namespaceSelector: {matchExpressions: [{key: {{ $namespace }}, operator: In, values: {{ toJson . }}}]}}]
          ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}, {port: 5353, protocol: UDP}, {port: 5353, protocol: TCP}]
        {{- end }}
        {{- with .gateways }}
        - to: [{namespaceSelector: {matchExpressions: [{key: {{ $namespace }}, operator: In, values: {{ toJson . }}}]}}]
        {{- end }}
  - kind: NetworkPolicy
    name: edge-ingress-allow
    spec:
      podSelector: {}
      policyTypes: [Ingress]
      {{- with $edge }}
      ingress:
        - from: [{namespaceSelector: {matchExpressions: [{key: {{ $namespace }}, operator: In, values: {{ toJson . }}}]}}]
      {{- end }}
  {{- with .apiServer }}
  - kind: NetworkPolicy
    name: database-api-server-allow
    spec:
      podSelector: {matchExpressions: [{key: cnpg.io/cluster, operator: Exists}]}
      policyTypes: [Egress]
      egress:
        {{- range . }}
        - to: [{ipBlock: {cidr: {{ quote . }}}}]
          ports: [{port: 443, protocol: TCP}, {port: 6443, protocol: TCP}]
        {{- end }}
  {{- end }}
  {{- end }}
  {{- range .extraPolicies }}
  - {{ toJson . }}
  {{- end }}
{{- end }}
