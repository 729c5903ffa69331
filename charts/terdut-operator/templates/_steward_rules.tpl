{{/*
terdut.rules.checks renders the CEL variables and validations of the admission policy for one rule set.

Each rule has a variable named <rule>Refused, which lists the violations that the request introduces. A violation that
the stored Application already has is listed only if the request extends it, for example with more storage, or with a
new path for a forbidden hostname. The API server evaluates a variable only if a validation uses it.
*/}}
{{- define "terdut.rules.checks" }}
{{- $rules := .rules }}
{{- /* $allows maps each rule in the set to the text that follows "Allowed:" in its error message. */}}
{{- $allows := dict }}
  variables:
    # specs contains the requested spec at index 0 and the stored spec at index 1. Every variable that maps this list
    # uses the same two indexes.
    - name: specs
      expression: >-
        [dyn(object.spec), request.operation == 'CREATE' ? dyn({}) : dyn(oldObject.spec)]
    - name: processes
      expression: >-
        variables.specs.map(spec,
        ['workload', 'migration'].filter(name, name in spec).map(name, {'field': dyn('spec.' + name), 'spec': dyn(spec[name])})
        + spec.?workers.orValue([]).map(worker, {'field': dyn('spec.workers[' + worker.name + ']'), 'spec': dyn(worker)})
        + spec.?jobs.orValue([]).map(job, {'field': dyn('spec.jobs[' + job.name + ']'), 'spec': dyn(job)}))
    # data describes the data services that the operator runs, with the defaults of the operator and of the tier
    # applied. The temporary database of a restore drill counts as one more instance.
    - name: data
      expression: >-
        variables.specs.map(spec,
        ['database', 'queue', 'cache', 'volume'].filter(name, name in spec && !('secretRef' in spec[name])).map(name, {
        'name': dyn(name),
        'size': dyn(spec[name][?'size'].orValue('small')),
        'storage': dyn(spec[name].?storage.orValue(name == 'cache' ? '0' : '10Gi')),
        'instances': dyn((spec[name].?highAvailability.orValue(name in ['database', 'queue'] && spec.tier == 'critical') ? 3 : 1)
        + (name == 'database' && spec[name].?backup.?drill.hasValue() ? 1 : 0))}))

    {{- with $rules.registries }}
    {{- $_ := set $allows "registries" (print "images from " (join ", " .)) }}
    # containers lists the field path and the image of each process and sidecar. The nested lists are flattened by
    # joining and splitting strings, because CEL has no flatten function before Kubernetes 1.34.
    - name: containers
      expression: >-
        variables.processes.map(all, all.map(p, ([string(p.field) + '=' + string(p.spec.?image.orValue(''))]
        + p.spec.?sidecars.orValue([]).map(s, string(p.field) + '.sidecars[' + string(s.name) + ']=' + string(s.image))).join(' '))
        .join(' ').split(' ').map(entry, entry.split('=', 2)).filter(pair, size(pair) == 2 && pair[1] != ''))
    - name: storedImages
      expression: >-
        variables.containers[1].map(pair, pair[1])
    # images lists each image that the stored spec does not use. Its repository is normalized as a container runtime
    # would do it, so the repository of nginx:1 is docker.io/library/nginx.
    - name: images
      expression: >-
        variables.containers[0].filter(pair, !(pair[1] in variables.storedImages))
        .map(pair, {'field': string(pair[0]), 'image': string(pair[1]), 'repository':
        [string(pair[1]).split('@')[0].find('^([^/]*/)*[^:]*')]
        .map(name, name.matches('^([^/]*[.:A-Z][^/]*|localhost)/') ? name : 'docker.io/' + name)
        .map(name, name.startsWith('index.docker.io/') ? name.replace('index.', '', 1) : name)
        .map(name, name.matches('^docker[.]io/[^/]*$') ? name.replace('/', '/library/') : name)[0]})
    - name: registriesRefused
      expression: >-
        variables.images.filter(i, !{{ include "terdut.rules.list" . }}.exists(allowed, (i.repository + '/').startsWith(allowed + '/')))
        .map(i, i.field + '.image is ' + i.image)
    {{- end }}

    {{- if or (kindIs "slice" $rules.domains) $rules.gateways $rules.ingressClasses (kindIs "slice" $rules.certificateIssuers) }}
    # classes and issuers contain the class of an Ingress route and the issuer of its certificate, with the defaults
    # from the site settings applied.
    - name: classes
      expression: >-
        variables.specs.map(spec, !('route' in spec) ? '' : string(spec.route.?ingressClass.orValue(
        'gateway' in spec.route || 'listener' in spec.route ? '' : '{{ if not $.site.gateway }}{{ $.site.ingressClass }}{{ end }}')))
    - name: issuers
      expression: >-
        [0, 1].map(i, string(variables.specs[i].?route.?certificateIssuer
        .orValue(variables.classes[i] == '' ? '' : '{{ $.site.certificateIssuer }}'))).map(issuer, issuer == 'none' ? '' : issuer)
    {{- end }}

    {{- if kindIs "slice" $rules.domains }}
    {{- $wildcards := default false $rules.allowWildcards }}
    {{- $under := printf "hostnames under %s%s" (join ", " $rules.domains) (ternary "" ", without wildcards" $wildcards) }}
    {{- $_ := set $allows "domains" (empty $rules.domains | ternary "no route" $under) }}
    - name: hostnames
      expression: >-
        variables.specs.map(spec, spec.?route.?hostnames.orValue([]))
    # A new certificate covers all hostnames, so it also triggers a check of hostnames that predate the rule.
    - name: newCertificate
      expression: >-
        variables.issuers[0] != '' && (variables.issuers[0] != variables.issuers[1] || variables.classes[0] != variables.classes[1])
    # A new path captures different requests on every hostname, so it also triggers a check of all hostnames.
    - name: newPath
      expression: >-
        variables.specs[0].?route.?path.orValue('/') != variables.specs[1].?route.?path.orValue('/')
    - name: domainsRefused
      expression: >-
        variables.hostnames[0].filter(host, variables.newCertificate || variables.newPath || !(host in variables.hostnames[1]))
        .filter(host, {{ if not $wildcards }}host.startsWith('*') || {{ end -}}
        !{{ include "terdut.rules.list" $rules.domains }}.exists(allowed, ('.' + host).endsWith('.' + allowed)))
        .map(host, 'spec.route.hostnames contains ' + host)
    {{- end }}

    {{- /*
    If a rule set lists only Gateways or only Ingress classes, it forbids all routes of the other kind. Otherwise, a
    team could bypass the rule by using the other kind of route.
    */}}
    {{- if or $rules.gateways $rules.ingressClasses }}
    {{- $gateways := default list $rules.gateways }}
    {{- $classes := default list $rules.ingressClasses }}
    {{- $_ := set $allows "gateways" (join ", " $gateways | default "no Gateway") }}
    {{- $_ := set $allows "ingressClasses" (join ", " $classes | default "no Ingress") }}
    - name: ingressClassesRefused
      expression: >-
        [variables.classes[0]].filter(class, class != variables.classes[1] && !(class in {{ append $classes "" | toJson }}))
        .map(class, 'spec.route is an Ingress of class ' + class)
    # gateways contains the Gateway and the listener that the route attaches to, with the defaults from the site
    # settings applied. A route without a listener attaches to all listeners.
    - name: gateways
      expression: >-
        variables.specs.map(spec, !('route' in spec) || 'ingressClass' in spec.route ? '' :
        ['gateway' in spec.route
        ? [string(spec.route.gateway[?'namespace'].orValue('')), request.namespace].filter(name, name != '')[0]
        + '/' + string(spec.route.gateway.name)
        : '{{ $.site.gateway }}']
        .map(gateway, [gateway, string(spec.route.?listener.orValue(gateway == '{{ $.site.gateway }}' ? '{{ $.site.gatewayListener }}' : ''))])
        .map(parts, parts[0] == '' || parts[1] == '' ? parts[0] : parts[0] + '/' + parts[1])[0])
    - name: gatewaysRefused
      expression: >-
        [variables.gateways[0]].filter(gateway, gateway != '' && !({{ include "terdut.rules.list" $gateways }} + [string(variables.gateways[1])])
        .exists(allowed, (gateway + '/').startsWith(allowed + '/')))
        .map(gateway, 'spec.route attaches to Gateway ' + gateway)
    {{- end }}

    {{- if kindIs "slice" $rules.certificateIssuers }}
    {{- $_ := set $allows "certificateIssuers" (append $rules.certificateIssuers "none" | join ", ") }}
    # An issuer has no effect on an HTTPRoute, so an unchanged issuer is checked when the route becomes an Ingress.
    - name: certificateIssuersRefused
      expression: >-
        [variables.issuers[0]].filter(issuer, !(issuer in {{ append $rules.certificateIssuers "" | toJson }})
        && (issuer != variables.issuers[1] || variables.classes[0] != '' && variables.classes[1] == ''))
        .map(issuer, 'spec.route.certificateIssuer is ' + issuer)
    {{- end }}

    {{- with $rules.tiers }}
    {{- $_ := set $allows "tiers" (join ", " .) }}
    - name: tiersRefused
      expression: >-
        [variables.specs[0].tier].filter(tier, !(tier in {{ toJson . }}) && tier != variables.specs[1].?tier.orValue(''))
        .map(tier, 'spec.tier is ' + tier + (tier == 'standard' ? ', the default' : ''))
    {{- end }}

    {{- if kindIs "slice" $rules.priorityClasses }}
    {{- $_ := set $allows "priorityClasses" (append $rules.priorityClasses "no priorityClassName" | join ", ") }}
    # A process may keep a forbidden priority class that it already uses, but no other process may start using it.
    - name: priorityClassesRefused
      expression: >-
        variables.processes[0].filter(p, !(p.spec.?priorityClassName.orValue('') in {{ append $rules.priorityClasses "" | toJson }})
        && !variables.processes[1].exists(old, old.field == p.field && old.spec.?priorityClassName.orValue('') == p.spec.priorityClassName))
        .map(p, string(p.field) + '.priorityClassName is ' + string(p.spec.priorityClassName))
    {{- end }}

    {{- with $rules.maxSize }}
    {{- $_ := set $allows "maxSize" (print "at most " .) }}
    - name: ranks
      expression: >-
        {'small': 1, 'medium': 2, 'large': 3, 'xlarge': 4}
    # A data service that already exceeds the limit may keep its size or shrink, but may not add instances.
    - name: maxSizeRefused
      expression: >-
        variables.data[0].filter(d, variables.ranks[d['size']] > variables.ranks['{{ . }}'] && !variables.data[1].exists(old,
        old.name == d.name && variables.ranks[old['size']] >= variables.ranks[d['size']] && old.instances >= d.instances))
        .map(d, 'spec.' + d.name + '.size is ' + d['size'] + (d.instances > 1 ? ', for ' + string(d.instances) + ' instances' : ''))
    {{- end }}

    {{- with $rules.maxStorage }}
    {{- $_ := set $allows "maxStorage" (print "at most " . " in total") }}
    - name: storage
      expression: >-
        variables.data.map(all, ([0.0] + all.map(d, double(d.instances) * quantity(d.storage).asApproximateFloat())).sum())
    - name: maxStorageRefused
      expression: >-
        variables.storage[0] <= quantity('{{ . }}').asApproximateFloat() || variables.storage[0] <= variables.storage[1] ? [] :
        ['the requested storage is ' + variables.data[0].filter(d, d.storage != '0')
        .map(d, string(d.instances) + ' x ' + string(d.storage) + ' for spec.' + string(d.name)).join(' and ')]
    {{- end }}

    {{- with $rules.maxManifest }}
    {{- $_ := set $allows "maxManifest" (printf "at most %s. Move large files into the image or a volume" .) }}
    # manifest approximates the size of the spec as JSON, in bytes. Processes and sidecars are measured field by field.
    # Fields that change during a release or scaling are excluded, so that an Application that already exceeds the limit
    # can still be released and scaled.
    - name: manifest
      expression: >-
        [0, 1].map(i, ([[dyn(variables.specs[i])]]
        + variables.processes[i].map(p, [dyn(p.spec)] + p.spec.?sidecars.orValue([]).map(s, dyn(s)))).map(parts, parts.map(part, ([0] + part
        .filter(field, !(field in ['workload', 'migration', 'workers', 'jobs', 'sidecars', 'image', 'replicas', 'scaling', 'suspended']))
        .map(field, size(bytes('%s'.format([[dyn(field), dyn(part[field])]]))))).sum()).sum()).sum())
    - name: maxManifestRefused
      expression: >-
        variables.manifest[0] <= quantity('{{ . }}').asInteger() || variables.manifest[0] <= variables.manifest[1] ? [] :
        ['the size of the spec is ' + string((variables.manifest[0] + 1023) / 1024) + 'Ki']
    {{- end }}

  {{- if not $allows }}
  {{- fail (printf "modules.steward.rules.%s contains no rules. Add a rule, such as registries, or remove the rule set" .set) }}
  {{- end }}
  validations:
    {{- range $rule, $allowed := $allows }}
    - expression: size(variables.{{ $rule }}Refused) == 0
      messageExpression: >-
        'Application ' + request.namespace + '/' + string(object.metadata.name) + ' breaks the rule {{ $.set }}.{{ $rule }}: '
        + string(variables.{{ $rule }}Refused[0]) + '. Allowed: {{ $allowed }}'.replace('__NAMESPACE__', request.namespace)
      # The API server falls back to this message if the rejected value cannot be shown, for example because it contains
      # a line break.
      message: >-
        the Application breaks the rule {{ $.set }}.{{ $rule }}. Allowed: {{ $allowed }}
      reason: Forbidden
    {{- end }}
{{- end }}

{{/*
terdut.rules.list returns a CEL expression for the given list of strings. The expression replaces __NAMESPACE__ in each
string with the namespace of the Application.
*/}}
{{- define "terdut.rules.list" -}}
{{ toJson . }}.map(entry, string(entry).replace('__NAMESPACE__', request.namespace))
{{- end }}
