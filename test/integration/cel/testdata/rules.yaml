# What each CEL rule accepts and refuses. says is the beginning of the rule's message. pass and fail are merge patches
# (null removes a field) of a valid object in this directory, which has every field; immutable: true applies them as an
# update. No refusal may repeat the word s3cret.

# TerdutServer

- base: terdutserver
  says: metadata.name is used as the name of a Service
  pass:
    - metadata: {name: a-name-of-fifty-characters-xxxxxxxxxxxxxxxxxxxxxxx}
  fail:
    - metadata: {name: a-name-of-fifty-characters-xxxxxxxxxxxxxxxxxxxxxxxx}
    - metadata: {name: 1st}
    - metadata: {name: terdut.prod}

- base: terdutserver
  says: database is required
  pass:
    - {}
  fail:
    - spec: {database: null}

- base: terdutserver
  says: set exactly one of dsn, cnpgClusterRef and postgresClusterRef
  pass:
    - spec: {database: {dsn: null, passwordSecretRef: null, cnpgClusterRef: {name: pg}}}
    - spec: {database: {dsn: null, passwordSecretRef: null, postgresClusterRef: {name: pg}}}
    - spec: {database: {dsn: "", passwordSecretRef: null, postgresClusterRef: {name: pg, database: terdut, user: terdut}}}
  fail:
    - spec: {database: {postgresClusterRef: {name: pg}}}
    - spec: {database: {cnpgClusterRef: {name: pg}}}
    - spec: {database: {dsn: null, cnpgClusterRef: {name: pg}, postgresClusterRef: {name: pg}}}
    - spec: {database: {dsn: null}}
    - spec: {database: {dsn: ""}}

- base: terdutserver
  says: passwordSecretRef cannot be combined with cnpgClusterRef or postgresClusterRef
  pass:
    - spec: {database: {dsn: null, passwordSecretRef: {name: "", key: password}, postgresClusterRef: {name: pg}}}
  fail:
    - spec: {database: {dsn: null, postgresClusterRef: {name: pg}}}
    - spec: {database: {dsn: null, cnpgClusterRef: {name: pg}}}

- base: terdutserver
  says: dsn must not contain a password
  pass:
    - spec: {database: {dsn: "postgres://terdut%40corp@db:5432/ter%40dut"}}
  fail:
    - spec: {database: {dsn: "postgres://terdut:s3cret@db/terdut"}}
    - spec: {database: {dsn: "postgres://:s3cret@db/terdut"}}
    - spec: {database: {dsn: "postgres://terdut:s3cret/2@db/terdut"}}
    - spec: {database: {dsn: "postgres://terdut:s3cret?2@db/terdut"}}
    - spec: {database: {dsn: "postgres://terdut:s3cret#2@db/terdut"}}
    - spec: {database: {dsn: "postgres://terdut:s3cret@2@db/terdut"}}

- base: terdutserver
  says: dsn must be a URL
  pass:
    - spec: {database: {dsn: "postgresql://db"}}
    - spec: {database: {dsn: "postgres://terdut@corp@db/terdut"}}
    - spec: {database: {dsn: "postgres://terdut@db-0:5432,db-1:65535,10.0.0.1/terdut?target_session_attrs=read-write"}}
    - spec: {database: {dsn: "postgres://[fd00::1]:5432/terdut"}}
  fail:
    - spec: {database: {dsn: "POSTGRES://db/terdut"}}
    - spec: {database: {dsn: "postgres://db:99999/terdut"}}
    - spec: {database: {dsn: "postgres://db:port/terdut"}}
    - spec: {database: {dsn: "postgres://db,/terdut"}}
    - spec: {database: {dsn: "postgres:///terdut"}}
    - spec: {database: {dsn: "mysql://terdut@db/terdut?key=s3cret"}}
    - spec: {database: {dsn: "host=db user=terdut password=s3cret"}}
    - spec: {database: {dsn: "postgres://db/terdut\n"}}

- base: terdutserver
  says: the query string of dsn must consist of name=value pairs joined by &
  pass:
    - spec: {database: {dsn: "postgres://db/terdut?sslmode=verify-full&sslrootcert=/etc/ca/ca.crt"}}
    - spec: {database: {dsn: "postgres://db/terdut?options=-c%20statement_timeout%3D5s"}}
    - spec: {database: {dsn: "postgres://db/terdut?"}}
  fail:
    - spec: {database: {dsn: "postgres://db/terdut?password=s3cret"}}
    - spec: {database: {dsn: "postgres://db/terdut?sslmode=require&PassWord=s3cret"}}
    - spec: {database: {dsn: "postgres://db/terdut?%70assword=s3cret"}}
    - spec: {database: {dsn: "postgres://db/terdut?sslmode=require;password=s3cret"}}
    - spec: {database: {dsn: "postgres://db/terdut#?password=s3cret"}}
    - spec: {database: {dsn: "postgres://db/terdut?sslmode=%zz"}}
    - spec: {database: {dsn: "postgres://db/terdut?sslmode"}}
    - spec: {database: {dsn: "postgres://db/terdut?host=elsewhere"}}

- base: terdutserver
  says: sslMode only applies to cnpgClusterRef and postgresClusterRef
  pass:
    - spec: {database: {dsn: null, passwordSecretRef: null, cnpgClusterRef: {name: pg}, sslMode: disable}}
  fail:
    - spec: {database: {sslMode: require}}

- base: terdutserver
  says: caSecretRef conflicts with the sslrootcert parameter in dsn
  pass:
    - spec: {database: {caSecretRef: {name: ca}}}
  fail:
    - spec: {database: {caSecretRef: {name: ca}, dsn: "postgres://db/terdut?sslmode=verify-ca&sslrootcert=/ca"}}

- base: terdutserver
  says: caSecretRef has no effect
  pass:
    - spec: {database: {dsn: null, passwordSecretRef: null, cnpgClusterRef: {name: pg}, caSecretRef: {name: ca}}}
  fail:
    - spec: {database: {caSecretRef: {name: ca}, dsn: "postgres://db/terdut"}}
    - spec: {database: {dsn: null, passwordSecretRef: null, cnpgClusterRef: {name: pg}, caSecretRef: {name: ca}, sslMode: prefer}}

- base: terdutserver
  says: with postgresClusterRef, the SSL modes verify-ca and verify-full require a CA certificate
  pass:
    - spec: {database: {dsn: null, passwordSecretRef: null, postgresClusterRef: {name: pg}, caSecretRef: {name: ca}, sslMode: verify-full}}
    - spec: {database: {dsn: null, passwordSecretRef: null, cnpgClusterRef: {name: pg}, sslMode: verify-full}}
  fail:
    - spec: {database: {dsn: null, passwordSecretRef: null, postgresClusterRef: {name: pg}, sslMode: verify-ca}}

- base: terdutserver
  says: the volume name database-ca and the path /etc/terdut-database-ca are reserved for the database's CA certificate
  pass:
    - spec: {database: {}, extraVolumes: [{name: database-ca, emptyDir: {}}], extraVolumeMounts: null}
    - spec: {database: {}, extraVolumeMounts: [{name: certificates, mountPath: /etc/terdut-database-ca}]}
  fail:
    - spec: {database: {caSecretRef: {name: ca}}, extraVolumes: [{name: database-ca, emptyDir: {}}], extraVolumeMounts: null}
    - spec: {database: {dsn: null, passwordSecretRef: null, cnpgClusterRef: {name: pg}, sslMode: verify-ca}, extraVolumeMounts: [{name: certificates, mountPath: /etc/terdut-database-ca}]}

- base: terdutserver
  says: must be a grace period with the units h, m and s
  pass:
    - spec: {credentials: {gracePeriod: 0s}}
  fail:
    - spec: {credentials: {gracePeriod: 1d}}
    - spec: {credentials: {gracePeriod: "-1s"}}

- base: terdutserver
  says: repository must not contain a tag
  pass:
    - spec: {image: {repository: "registry.example.com:5000/oncall/terdut-server"}}
    - spec: {image: {repository: "registry.example.com/terdut-server:v0.10.2"}} # with a digest
  fail:
    - spec: {image: {repository: "registry.example.com/terdut-server:v0.10.2", digest: null}}

- base: terdutserver
  says: gatewayListener requires hostname
  pass:
    - spec: {networking: null}
    - spec: {networking: {hostname: null, gatewayListener: ""}}
  fail:
    - spec: {networking: {hostname: null}}
    - spec: {networking: {hostname: ""}}

- base: terdutserver
  says: gatewayListener must have the form <listener>, <namespace>/<gateway> or <namespace>/<gateway>/<listener>
  pass:
    - spec: {networking: {gatewayListener: https}}
    - spec: {networking: {gatewayListener: gateways/public}}
  fail:
    - spec: {networking: {gatewayListener: /https}}
    - spec: {networking: {gatewayListener: gateways/public/https/443}}

- base: terdutserver
  says: hostname must be a lower case DNS name without https://, a port or a path
  pass:
    - spec: {networking: {hostname: terdut}}
  fail:
    - spec: {networking: {hostname: "https://terdut.example.com"}}
    - spec: {networking: {hostname: "terdut.example.com:8080"}}
    - spec: {networking: {hostname: Terdut.example.com}}

- base: terdutserver
  says: ntfyURL must not contain a user or password
  pass:
    - spec: {notify: {ntfyURL: "https://ntfy.example.com/@team"}}
  fail:
    - spec: {notify: {ntfyURL: "https://alice:s3cret@ntfy.example.com"}}
    - spec: {notify: {ntfyURL: "ftp://s3cret@ntfy.example.com"}}

- base: terdutserver
  says: ntfyURL must be an http or https URL
  pass:
    - spec: {notify: {ntfyURL: ""}}
  fail:
    - spec: {notify: {ntfyURL: ntfy.example.com}}
    - spec: {notify: {ntfyURL: "ftp://ntfy.example.com"}}

- base: terdutserver
  says: issuer must be an http or https URL
  pass:
    - spec: {oidc: {enabled: false, issuer: ""}}
  fail:
    - spec: {oidc: {issuer: sso.example.com}}

- base: terdutserver
  says: oidc.enabled requires issuer, clientID and clientSecretRef
  pass:
    - spec: {oidc: {enabled: false, issuer: "", clientID: "", clientSecretRef: {name: ""}}}
  fail:
    - spec: {oidc: {issuer: null}}
    - spec: {oidc: {clientID: ""}}
    - spec: {oidc: {clientSecretRef: {name: ""}}}

- base: terdutserver
  says: bootstrap.firstUser requires password login
  pass:
    - spec: {passwordLogin: null}
    - spec: {passwordLogin: false, bootstrap: {firstUser: null}}
  fail:
    - spec: {passwordLogin: false}

- base: terdutserver
  says: email must be an address
  pass:
    - spec: {bootstrap: {firstUser: {email: a@b}}}
  fail:
    - spec: {bootstrap: {firstUser: {email: alice}}}

- base: terdutserver
  says: selector is required if from is Selector
  pass:
    - spec: {allowedTeams: null}
    - spec: {allowedTeams: {namespaces: {from: All, selector: null}}}
  fail:
    - spec: {allowedTeams: {namespaces: {selector: null}}}
    - spec: {allowedTeams: {namespaces: {from: All}}}
    - spec: {allowedTeams: {namespaces: {from: null}}}

- base: terdutserver
  says: matchers must consist of comma-separated label=value pairs
  pass:
    - spec: {deadman: {matchers: ""}}
    - spec: {deadman: {matchers: "alertname=Watchdog,cluster=prod"}}
  fail:
    - spec: {deadman: {matchers: "alertname=~Watch.*"}}
    - spec: {deadman: {matchers: "alertname==Watchdog"}}

- base: terdutserver
  says: must be a duration longer than 0s with the units h, m and s
  pass:
    - spec: {sweeper: {staleAfter: 1h30m}}
    - spec: {sweeper: {staleAfter: 1.5h}}
    - spec: {sweeper: {staleAfter: 99999h9999999s}}
  fail:
    - spec: {sweeper: {staleAfter: 1d}}
    - spec: {sweeper: {staleAfter: 0s}}
    - spec: {sweeper: {staleAfter: "-1s"}}
    - spec: {sweeper: {staleAfter: "5"}}
    - spec: {sweeper: {staleAfter: 5 m}}
    - spec: {sweeper: {staleAfter: 9999999999h}}

# The pod of a TerdutServer

- base: terdutserver
  says: the labels app.kubernetes.io/name, app.kubernetes.io/instance, app.kubernetes.io/managed-by and terdut.ryuvia.com/*
  pass:
    - spec: {podLabels: {app.kubernetes.io/version: "1"}}
  fail:
    - spec: {podLabels: {app.kubernetes.io/name: x}}
    - spec: {podLabels: {terdut.ryuvia.com/x: x}}

- base: terdutserver
  says: annotations with the prefix terdut.ryuvia.com/ are reserved for the operator
  pass:
    - spec: {podAnnotations: {app.kubernetes.io/name: x}}
  fail:
    - spec: {podAnnotations: {terdut.ryuvia.com/x: x}}

- base: terdutserver
  says: set value or valueFrom, not both
  pass:
    - spec: {extraEnv: [{name: A}, {name: B, value: "", valueFrom: {fieldRef: {fieldPath: metadata.name}}}]}
  fail:
    - spec: {extraEnv: [{name: A, value: a, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]}

- base: terdutserver
  says: set exactly one of fieldRef
  pass:
    - spec: {extraEnv: [{name: A, valueFrom: {secretKeyRef: {name: a, key: a}}}]}
  fail:
    - spec: {extraEnv: [{name: A, valueFrom: {}}]}
    - spec: {extraEnv: [{name: A, valueFrom: {secretKeyRef: {name: a, key: a}, configMapKeyRef: {name: a, key: a}}}]}

- base: terdutserver
  says: set exactly one of configMap
  pass:
    - spec: {extraVolumes: [{name: certificates, emptyDir: {}}]}
  fail:
    - spec: {extraVolumes: [{name: certificates}]}
    - spec: {extraVolumes: [{name: certificates, emptyDir: {}, configMap: {name: a}}]}

- base: terdutserver
  says: the volume name tmp is reserved for the operator
  pass:
    - spec: {extraVolumes: [{name: certificates, emptyDir: {}}, {name: tmp2, emptyDir: {}}]}
  fail:
    - spec: {extraVolumes: [{name: certificates, emptyDir: {}}, {name: tmp, emptyDir: {}}]}

- base: terdutserver
  says: projected needs at least one entry
  pass:
    - spec: {extraVolumes: [{name: certificates, projected: {sources: [{secret: {name: a}}]}}]}
  fail:
    - spec: {extraVolumes: [{name: certificates, projected: {}}]}
    - spec: {extraVolumes: [{name: certificates, projected: {sources: []}}]}

- base: terdutserver
  says: set subPath or subPathExpr
  pass:
    - spec: {extraVolumeMounts: [{name: certificates, mountPath: /a, subPathExpr: $(TZ)}]}
  fail:
    - spec: {extraVolumeMounts: [{name: certificates, mountPath: /a, subPathExpr: $(TZ), subPath: a}]}

- base: terdutserver
  says: the operator already mounts a writable volume at /tmp
  pass:
    - spec: {extraVolumeMounts: [{name: certificates, mountPath: /tmp/cache}]}
  fail:
    - spec: {extraVolumeMounts: [{name: certificates, mountPath: /tmp}]}

- base: terdutserver
  says: an entry in extraVolumeMounts refers to a volume that is not in extraVolumes
  pass:
    - spec: {extraVolumeMounts: null}
  fail:
    - spec: {extraVolumes: null}
    - spec: {extraVolumeMounts: [{name: other, mountPath: /a}]}

# TerdutServer with external

- base: terdutserver-external
  says: url must have the form https://host[:port][/prefix]
  pass:
    - spec: {external: {url: "https://10.0.0.1:8443/terdut"}}
    - spec: {external: {url: "http://terdut.oncall.svc:8080"}}
    - spec: {external: {url: "http://terdut.oncall.svc.cluster.local/prefix"}}
  fail:
    - spec: {external: {url: "http://terdut.example.com"}}
    - spec: {external: {url: "http://10.0.0.1"}}
    - spec: {external: {url: "https://alice:s3cret@terdut.example.com"}}
    - spec: {external: {url: "https://terdut.example.com?key=s3cret"}}
    - spec: {external: {url: "terdut.example.com"}}

- base: terdutserver-external
  says: image, database and replicas cannot be combined with external
  pass:
    - {}
  fail:
    - spec: {image: {tag: v0.10.2}}
    - spec: {database: {dsn: "postgres://db/terdut"}}
    - spec: {replicas: 1}

- base: terdutserver-external
  says: the operator never bootstraps an external server
  pass:
    - {}
  fail:
    - spec: {bootstrap: {adminKeySecretRef: {name: admin}}}

- base: terdutserver-external
  says: pod settings, takeOver and networking.gatewayListener cannot be combined with external
  pass:
    - spec: {networking: {hostname: terdut.example.com}}
  fail:
    - spec: {networking: {hostname: terdut.example.com, gatewayListener: gateways/public}}
    - spec: {resources: {}}
    - spec: {imagePullSecrets: [{name: a}]}
    - spec: {nodeSelector: {a: b}}
    - spec: {tolerations: [{operator: Exists}]}
    - spec: {affinity: {}}
    - spec: {topologySpreadConstraints: [{topologyKey: a, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway}]}
    - spec: {priorityClassName: a}
    - spec: {podLabels: {a: b}}
    - spec: {podAnnotations: {a: b}}
    - spec: {extraEnv: [{name: A}]}
    - spec: {extraVolumes: [{name: a, emptyDir: {}}]}
    - spec: {extraVolumes: [{name: a, emptyDir: {}}], extraVolumeMounts: [{name: a, mountPath: /a}]}
    - spec: {podSecurityContext: {}}
    - spec: {containerSecurityContext: {}}
    - spec: {args: [serve]}
    - spec: {takeOver: Helm}

# What lives on a server

- base: terdutteam
  says: metadata.name may have at most 200 characters
  pass:
    - metadata: {name: payments.team-1}
  fail:
    - metadata: {name: a0123456789012345678901234567890123456789012345678901234567890123456789012345678901234567890123456789a0123456789012345678901234567890123456789012345678901234567890123456789012345678901234567890123456789}

- base: terdutteam
  says: names such as new-0a1b2c3d and retired-7 are reserved
  pass:
    - spec: {displayName: new-team}
    - spec: {displayName: retired-7th}
    - spec: {displayName: Bereitschaft Süd/日本 🚨}
  fail:
    - spec: {displayName: new-0a1b2c3d}
    - spec: {displayName: retired-7}

- base: terdutteam
  says: serverRef is immutable
  immutable: true
  status: {remote: {server: oncall/terdut, teamID: 1, id: 1, ownerUID: uid}}
  pass:
    - spec: {displayName: Other}
  fail:
    - spec: {serverRef: {name: other}}
    - spec: {serverRef: {namespace: other}}
    - spec: {serverRef: {namespace: null}}

- base: terdutescalationrule
  says: this level lists the same target twice
  pass:
    - spec: {levels: [{timeout: 5m, targets: [{kind: oncall}, {kind: user, username: alice}, {kind: user, username: Alice}]}]}
  fail:
    - spec: {levels: [{timeout: 5m, targets: [{kind: oncall}, {kind: oncall}]}]}
    - spec: {levels: [{timeout: 5m, targets: [{kind: user, username: alice}, {kind: user, username: alice}]}]}

- base: terdutescalationrule
  says: username is required if kind is user
  pass:
    - spec: {levels: [{timeout: 5m, targets: [{kind: oncall, username: ""}]}]}
  fail:
    - spec: {levels: [{timeout: 5m, targets: [{kind: user}]}]}
    - spec: {levels: [{timeout: 5m, targets: [{kind: oncall, username: alice}]}]}

- base: terdutdeadmanswitch
  says: matcher must consist of comma-separated label=value pairs
  pass:
    - spec: {matcher: "alertname=Watchdog,instance=db:9090/a b"}
    - spec: {matcher: "alertname=Watchdog, cluster=prod"}
    - spec: {matcher: 'alertname="Watchdog"'}
  fail:
    - spec: {matcher: "alertname=~Watch.*"}
    - spec: {matcher: "alertname==Watchdog"}
    - spec: {matcher: "alertname!=Watchdog"}
    - spec: {matcher: "{alertname=Watchdog}"}
    - spec: {matcher: alertname}
    - spec: {matcher: 'alertname="Watchdog'}
    - spec: {matcher: "alertname=Watchdog,"}

- base: terdutdeadmanswitch
  says: a comma is missing
  pass:
    - spec: {matcher: "cluster=prod, alertname=Watchdog"}
    - spec: {matcher: "alertname=Watchdog,subject=CN=a O=b"}
    - spec: {matcher: 'alertname="Watchdog cluster=prod"'}
  fail:
    - spec: {matcher: "alertname=Watchdog cluster=prod"}
    - spec: {matcher: "cluster=prod alertname=Watchdog"}

- base: terdutdeadmanswitch
  says: a value must not contain a comma
  pass:
    - spec: {matcher: 'alertname="Watchdog",job="a=",team=b'}
  fail:
    - spec: {matcher: 'alertname=Watchdog,job="a,b"'}

- base: terdutdeadmanswitch
  says: alertname is required
  pass:
    - spec: {matcher: 'cluster=prod, alertname = "Watchdog"'}
  fail:
    - spec: {matcher: cluster=prod}
    - spec: {matcher: not_alertname=Watchdog}
    - spec: {matcher: 'alertname="",cluster=prod'}

- base: terdutalertsource
  says: spec.existingKeySecretRef must not refer to the webhook Secret that the operator writes
  pass:
    - spec: {existingKeySecretRef: {name: other-terdut-webhook}}
  fail:
    - spec: {webhookSecretName: null, existingKeySecretRef: {name: prod-alertmanager-terdut-webhook}}
    - spec: {existingKeySecretRef: {name: webhook}}

# Application

- base: application
  says: metadata.name is used in the names of Services
  pass:
    - metadata: {name: a-name-of-forty-characters-xxxxxxxxxxxxx}
  fail:
    - metadata: {name: a-name-of-forty-characters-xxxxxxxxxxxxxx}
    - metadata: {name: 1st}
    - metadata: {name: shop.prod}

- base: application
  says: scaling, route and observability require a workload
  pass:
    - spec: {workload: null, scaling: null, route: null, observability: null, onCall: null}
  fail:
    - spec: {workload: null, route: null, observability: null, onCall: null}
    - spec: {workload: null, scaling: null, observability: null, onCall: null}
    - spec: {workload: null, scaling: null, route: null, onCall: null}

- base: application
  says: onCall requires something to monitor
  pass:
    - spec: {workload: null, scaling: null, route: null, observability: null, cache: null, queue: null}
  fail:
    - spec: {workload: null, scaling: null, route: null, observability: null, cache: null, queue: null, database: null}

- base: application
  says: two ports have the same containerPort
  pass:
    - spec: {workload: {ports: [{name: http, containerPort: 80}, {name: web, containerPort: 81}]}}
  fail:
    - spec: {workload: {ports: [{name: http, containerPort: 80}, {name: web, containerPort: 80}]}}

- base: application
  says: a port name must contain a letter and must not contain '--'
  pass:
    - spec: {observability: null, workload: {ports: [{name: 8080-tcp, containerPort: 8080}]}}
  fail:
    - spec: {observability: null, workload: {ports: [{name: "8080", containerPort: 8080}]}}
    - spec: {observability: null, workload: {ports: [{name: a--b, containerPort: 8080}]}}

- base: application
  says: statusLabel requires requestCounter
  pass:
    - spec: {observability: {metrics: {requestCounter: calls_total, statusLabel: result}}}
  fail:
    - spec: {observability: {metrics: {statusLabel: result}}}

- base: application
  says: a workload can run only one pod if its volume is not shared
  pass:
    - spec: {workload: {replicas: 3}}
    - spec: {scaling: null, workload: {replicas: 1}, volume: {storage: 1Gi, paths: {a: /a}}}
    - spec: {workload: {replicas: 3}, volume: {storage: 1Gi, paths: {a: /a}, shared: true}}
  fail:
    - spec: {volume: {storage: 1Gi, paths: {a: /a}}}
    - spec: {scaling: null, workload: {replicas: 2}, volume: {storage: 1Gi, paths: {a: /a}}}
    - spec: {volume: {storage: 1Gi, paths: {a: /a}, shared: false}}

- base: application
  says: migration, workers, jobs and volume require a workload
  pass:
    - spec: {migration: {args: [a]}}
  fail:
    - spec: {workload: null, scaling: null, route: null, observability: null, migration: {args: [a]}}
    - spec: {workload: null, scaling: null, route: null, observability: null, workers: [{name: a}]}
    - spec: {workload: null, scaling: null, route: null, observability: null, jobs: [{name: a, schedule: "@daily"}]}
    - spec: {workload: null, scaling: null, route: null, observability: null, volume: {storage: 1Gi, paths: {a: /a}}}

- base: application
  says: the name of a job is too long
  pass:
    - {metadata: {name: a-name-of-forty-characters-xxxxxxxxxxxxx}, spec: {jobs: [{name: xxxxxxxxxxx, schedule: "@daily"}]}}
  fail:
    - {metadata: {name: a-name-of-forty-characters-xxxxxxxxxxxxx}, spec: {jobs: [{name: xxxxxxxxxxxx, schedule: "@daily"}]}}

- base: application
  says: a worker and a job have the same name
  pass:
    - spec: {workers: [{name: b}], jobs: [{name: a, schedule: "@daily"}]}
  fail:
    - spec: {workers: [{name: a}], jobs: [{name: a, schedule: "@daily"}]}

- base: application
  says: this name is reserved for another part of the Application
  pass:
    - spec: {workers: [{name: db-sync}]}
  fail:
    - spec: {workers: [{name: cache}]}
    - spec: {workers: [{name: db-rw}]}
    - spec: {jobs: [{name: migration, schedule: "@daily"}]}

- base: application
  says: two workers have the same path
  pass:
    - spec: {workers: [{name: a, path: /a, ports: [{name: http, containerPort: 80}]}, {name: b}]}
  fail:
    - spec: {workers: [{name: a, path: /a, ports: [{name: http, containerPort: 80}]}, {name: b, path: /a, ports: [{name: http, containerPort: 80}]}]}

- base: application
  says: path and healthCheck use the first port of the worker
  pass:
    - spec: {workers: [{name: a, healthCheck: {path: /, port: 80}}]}
    - spec: {workers: [{name: a, healthCheck: {command: [ping]}}]}
    - spec: {workers: [{name: a, path: /a, sidecars: [{name: b, image: b, ports: [{name: http, containerPort: 80}]}]}]}
  fail:
    - spec: {workers: [{name: a, path: /a}]}
    - spec: {workers: [{name: a, healthCheck: {path: /}}]}
    - spec: {workers: [{name: a, healthCheck: {grpc: true}}]}
    - spec: {workers: [{name: a, path: /a, sidecars: [{name: b, image: b}]}]}

- base: application
  says: a health check must set exactly one of path, command and grpc
  pass:
    - spec: {workload: {healthCheck: {path: null, livenessPath: null, command: [ping]}}}
    - spec: {workload: {healthCheck: {path: null, livenessPath: null, grpc: true}}}
    - spec: {workload: {healthCheck: {grpc: false}}}
  fail:
    - spec: {workload: {healthCheck: {path: null, livenessPath: null}}}
    - spec: {workload: {healthCheck: {command: [ping]}}}
    - spec: {workload: {sidecars: [{name: a, image: a, healthCheck: {path: /, grpc: true}}]}}

- base: application
  says: livenessPath only applies to HTTP checks
  pass:
    - spec: {workload: {healthCheck: {liveness: true}}}
    - spec: {workers: [{name: a, healthCheck: {path: /, port: 80, livenessPath: /livez}}]}
  fail:
    - spec: {workload: {healthCheck: {path: null, command: [ping]}}}
    - spec: {workload: {sidecars: [{name: a, image: a, healthCheck: {grpc: true, port: 80, livenessPath: /livez}}]}}

- base: application
  says: a variable cannot have both value and valueFrom
  pass:
    - spec: {workload: {sidecars: [{name: a, image: a, env: [{name: A, value: s3cret}, {name: B}]}]}}
  fail:
    - spec: {workload: {sidecars: [{name: a, image: a, env: [{name: A, value: s3cret, valueFrom: {fieldRef: {fieldPath: a}}}]}]}}

- base: application
  says: the migration would run the same program as the workload
  pass:
    - spec: {migration: {command: [a]}}
  fail:
    - spec: {migration: {}}

- base: application
  says: timeout must be a duration
  pass:
    - spec: {migration: {args: [a], timeout: 1h30m}}
  fail:
    - spec: {migration: {args: [a], timeout: 0s}}
    - spec: {migration: {args: [a], timeout: 1d}}
    - spec: {migration: {args: [a], timeout: "60"}}
    - spec: {rollout: {timeout: 0s}}

- base: application
  says: schedule must be a cron expression with the fields minute (0-59), hour (0-23), day, month and weekday
  pass:
    - spec: {jobs: [{name: a, schedule: "*/15 8-18 1,15 JAN-jun mon-FRI"}]}
    - spec: {jobs: [{name: a, schedule: "00 03 * * 7"}]}
    - spec: {jobs: [{name: a, schedule: "@hourly"}]}
    - spec: {database: {backup: {schedule: "*/30 0-6,12 1 JAN MON"}}}
    - spec: {database: {backup: {schedule: "@daily"}}}
  fail:
    - spec: {database: {backup: {schedule: "0 0 3 * * *"}}}
    - spec: {database: {backup: {schedule: "2 30 * * *"}}}
    - spec: {database: {backup: {schedule: "every day at 2 am"}}}
    - spec: {jobs: [{name: a, schedule: "0 3 * mon *"}]}
    - spec: {jobs: [{name: a, schedule: "2 30 * * *"}]}
    - spec: {jobs: [{name: a, schedule: "every day at 2 am"}]}
    - spec: {jobs: [{name: a, schedule: "0 0 3 * * *"}]}
    - spec: {jobs: [{name: a, schedule: "*/0 * * * *"}]}
    - spec: {jobs: [{name: a, schedule: "0 3 0 * *"}]}

- base: application
  says: two variable names differ only in upper and lower case
  pass:
    - spec: {workload: {generate: [{name: A}, {name: B}]}}
  fail:
    - spec: {workload: {generate: [{name: A}, {name: a}]}}

- base: application
  says: each key must be an absolute path, and each value the name of a Secret
  pass:
    - spec: {workload: {secretFiles: {/etc/tls: tls}}}
  fail:
    - spec: {workload: {secretFiles: {tls: /etc/tls}}}

- base: application
  says: a mount must set exactly one of
  pass:
    - spec: {workload: {mounts: [{path: /a, secret: a}]}}
    - spec: {workload: {mounts: [{path: /a, configMap: a}]}}
    - spec: {workload: {mounts: [{path: /a, claim: a}]}}
    - spec: {workload: {mounts: [{path: /a, secretProviderClass: a}]}}
  fail:
    - spec: {workload: {mounts: [{path: /a, subPath: a}]}}
    - spec: {workload: {mounts: [{path: /a, secret: a, claim: a}]}}

- base: application
  says: a servicePort is also the containerPort or servicePort of another port
  pass:
    - spec: {workload: {ports: [{name: http, containerPort: 80, servicePort: 80}]}}
    - spec: {workload: {ports: [{name: http, containerPort: 81, servicePort: 80}, {name: web, containerPort: 82}]}}
  fail:
    - spec: {workload: {ports: [{name: http, containerPort: 81, servicePort: 80}, {name: web, containerPort: 80}]}}
    - spec: {workers: [{name: a, ports: [{name: a, containerPort: 1, servicePort: 3}, {name: b, containerPort: 2, servicePort: 3}]}]}

- base: application
  says: preStop replaces the sleep of drainSeconds
  pass:
    - spec: {workload: {preStop: [quit], drainSeconds: null}}
    - spec: {workers: [{name: a, preStop: [quit]}]}
  fail:
    - spec: {workload: {preStop: [quit, s3cret]}}

- base: application
  says: an entry of envFrom must set exactly one of secretRef and configMapRef
  pass:
    - spec: {workload: {sidecars: [{name: a, image: a, envFrom: [{secretRef: {name: a}}, {configMapRef: {name: a}}]}]}}
  fail:
    - spec: {workload: {sidecars: [{name: a, image: a, envFrom: [{prefix: A_}]}]}}
    - spec: {workload: {sidecars: [{name: a, image: a, envFrom: [{secretRef: {name: a}, configMapRef: {name: a}}]}]}}

- base: application
  says: mode applies only to the files of a Secret or ConfigMap
  pass:
    - spec: {workload: {mounts: [{path: /a, secret: a, mode: "0400"}, {path: /b, configMap: a, mode: "0755"}]}}
  fail:
    - spec: {workload: {mounts: [{path: /a, claim: a, mode: "0755"}]}}
    - spec: {workload: {mounts: [{path: /a, secretProviderClass: a, mode: "0755"}]}}

- base: application
  says: only a claim can be writable
  pass:
    - spec: {workload: {mounts: [{path: /a, claim: a, writable: true}]}}
    - spec: {workload: {mounts: [{path: /a, secret: a, writable: false}]}}
  fail:
    - spec: {workload: {mounts: [{path: /a, secret: a, writable: true}]}}
    - spec: {workload: {mounts: [{path: /a, secretProviderClass: a, writable: true}]}}

- base: application
  says: subPath cannot be used with secretProviderClass
  pass:
    - spec: {workload: {mounts: [{path: /a, secretProviderClass: a}]}}
  fail:
    - spec: {workload: {mounts: [{path: /a, secretProviderClass: a, subPath: b}]}}

- base: application
  says: subPath must be a relative path within the claim
  pass:
    - spec: {workload: {mounts: [{path: /a, claim: a, subPath: a/b..c/..d}]}}
  fail:
    - spec: {workload: {mounts: [{path: /a, claim: a, subPath: /a}]}}
    - spec: {workload: {mounts: [{path: /a, claim: a, subPath: ..}]}}
    - spec: {workload: {mounts: [{path: /a, claim: a, subPath: a/../b}]}}
    - spec: {workload: {mounts: [{path: /a, claim: a, subPath: a/..}]}}

- base: application
  says: subPath must be a key of the Secret or ConfigMap
  pass:
    - spec: {workload: {mounts: [{path: /a, secret: a, subPath: tls.key}]}}
    - spec: {workload: {mounts: [{path: /a, configMap: a, subPath: .env}]}}
  fail:
    - spec: {workload: {mounts: [{path: /a, secret: a, subPath: a/b}]}}
    - spec: {workload: {mounts: [{path: /a, secret: a, subPath: ..data}]}}
    - spec: {workload: {mounts: [{path: /a, configMap: a, subPath: .}]}}
    - spec: {workload: {mounts: [{path: /a, configMap: a, subPath: a b}]}}

- base: application
  says: the ConfigMap with the Application's name belongs to the operator
  pass:
    - spec: {workload: {mounts: [{path: /a, configMap: payments}]}}
    - spec: {workload: {mounts: [{path: /a, secret: payments-api}]}}
  fail:
    - spec: {workload: {mounts: [{path: /a, configMap: payments-api}]}}

- base: application
  says: a container with runOnce exits before the main container starts
  pass:
    - spec: {workload: {sidecars: [{name: a, image: a, runOnce: true}]}}
    - spec: {workload: {sidecars: [{name: a, image: a, runOnce: true, ports: []}]}}
    - spec: {workload: {sidecars: [{name: a, image: a, runOnce: false, healthCheck: {command: [a]}}]}}
  fail:
    - spec: {workload: {sidecars: [{name: a, image: a, runOnce: true, healthCheck: {command: [a]}}]}}
    - spec: {workload: {sidecars: [{name: a, image: a, runOnce: true, ports: [{name: a, containerPort: 1}]}]}}

- base: application
  says: the labels app.kubernetes.io/instance, app.kubernetes.io/managed-by and platform.steward.sh/*
  pass:
    - spec: {workload: {podLabels: {a: b}}}
    - spec: {workload: {podLabels: {app.kubernetes.io/name: b}}}
  fail:
    - spec: {workload: {podLabels: {platform.steward.sh/application: b}}}
    - spec: {workload: {podLabels: {app.kubernetes.io/instance: b}}}

- base: application
  says: annotations with the prefix platform.steward.sh/ are reserved for the operator
  pass:
    - spec: {workload: {podAnnotations: {a: b}}}
  fail:
    - spec: {workload: {podAnnotations: {platform.steward.sh/defaults: "1"}}}

- base: application
  says: podLabels contains a key that is reserved for the operator
  pass:
    - spec: {migration: {args: [a], podLabels: {sidecar.istio.io/inject: "false"}}}
    - spec: {workers: [{name: a, podLabels: {app.kubernetes.io/name: b}}]}
  fail:
    - spec: {migration: {args: [a], podLabels: {platform.steward.sh/application: b}}}
    - spec: {workers: [{name: a, podLabels: {app.kubernetes.io/instance: b}}]}
    - spec: {jobs: [{name: a, schedule: "@daily", podLabels: {platform.steward.sh/process-of: b}}]}

- base: application
  says: podAnnotations contains a key that is reserved for the operator
  pass:
    - spec: {migration: {args: [a], podAnnotations: {linkerd.io/inject: disabled}}}
  fail:
    - spec: {migration: {args: [a], podAnnotations: {platform.steward.sh/defaults: "1"}}}
    - spec: {workers: [{name: a, podAnnotations: {platform.steward.sh/secrets-hash: b}}]}
    - spec: {jobs: [{name: a, schedule: "@daily", podAnnotations: {platform.steward.sh/files-hash: b}}]}

- base: application
  says: each key must be a directory name, and each value a unique absolute mount path
  pass:
    - spec: {scaling: null, volume: {storage: 1Gi, paths: {a: /a}}}
  fail:
    - spec: {scaling: null, volume: {storage: 1Gi, paths: {..: /a}}}
    - spec: {scaling: null, volume: {storage: 1Gi, paths: {a: media}}}
    - spec: {scaling: null, volume: {storage: 1Gi, paths: {a: /a, b: /a}}}

- base: application
  says: importFrom and restore cannot both be set
  pass:
    - spec: {database: {importFrom: gitea-pg, name: Gitea-prod, user: forge}}
  fail:
    - spec: {database: {importFrom: gitea-pg, restore: {archive: a}}}

- base: application
  says: additionalDatabases must not repeat name
  pass:
    - spec: {database: {name: gitea, additionalDatabases: [jobs]}}
  fail:
    - spec: {database: {name: gitea, additionalDatabases: [jobs, gitea]}}

- base: application
  says: the databases postgres, template0 and template1 belong to PostgreSQL
  pass:
    - spec: {database: {name: app}}
  fail:
    - spec: {database: {name: postgres}}

- base: application
  says: the roles postgres and streaming_replica belong to CloudNativePG
  pass:
    - spec: {database: {user: app}}
  fail:
    - spec: {database: {user: postgres}}

- base: application
  says: backup and time cannot both be set
  pass:
    - spec: {database: {restore: {archive: a, backup: 20261220T100000}}}
  fail:
    - spec: {database: {restore: {archive: a, backup: 20261220T100000, time: "2026-12-20T10:00:00Z"}}}

- base: application
  says: time must include a date, a time and a time zone
  pass:
    - spec: {database: {restore: {archive: a, time: "2026-12-20T10:00:00Z"}}}
    - spec: {database: {restore: {archive: a, time: "2026-12-20T10:00:00.25+01:00"}}}
    - spec: {volume: {storage: 1Gi, paths: {a: /a}, shared: true, restore: {repository: a, time: "2026-12-20T10:00:00Z"}}}
  fail:
    - spec: {database: {restore: {archive: a, time: "2026-12-20"}}}
    - spec: {database: {restore: {archive: a, time: "2026-12-20T10:00:00"}}}
    - spec: {database: {restore: {archive: a, time: "yesterday"}}}
    - spec: {volume: {storage: 1Gi, paths: {a: /a}, shared: true, restore: {repository: a, time: "2026-12-20"}}}

- base: application
  says: stored keys cannot be moved into or out of a highly available cache
  immutable: true
  pass:
    - spec: {cache: {storage: 1Gi}}
    - spec: {cache: {highAvailability: true}}
  fail:
    - spec: {cache: {storage: 1Gi, highAvailability: true}}

- base: application
  says: route requires a port
  pass:
    - spec: {route: null, observability: null, workload: {ports: null}}
    - spec: {workload: {ports: null, sidecars: [{name: a, image: a, ports: [{name: http, containerPort: 80}]}]}}
  fail:
    - spec: {workload: {ports: null}}
    - spec: {workload: {ports: []}}

- base: application
  says: observability.metrics.port must be the name or number of a port of the workload or its sidecars
  pass:
    - spec: {observability: {metrics: {port: 8080}}}
    - spec: {observability: {metrics: {port: null}}}
    - spec: {observability: {metrics: {port: 81}}, workload: {sidecars: [{name: a, image: a, ports: [{name: b, containerPort: 81}]}]}}
  fail:
    - spec: {observability: {metrics: {port: metrics}}}
    - spec: {observability: {metrics: {port: 4294967296}}}
    - spec: {route: null, workload: {ports: null}}

- base: application
  says: the critical tier requires a highly available database
  pass:
    - spec: {tier: critical}
    - spec: {tier: critical, database: {highAvailability: null}}
    - spec: {database: {highAvailability: false}}
  fail:
    - spec: {tier: critical, database: {highAvailability: false}}

- base: application
  says: the critical tier requires database backups
  pass:
    - spec: {tier: critical, database: {backup: {enabled: null}}}
    - spec: {database: {backup: {enabled: false}}}
  fail:
    - spec: {tier: critical, database: {backup: {enabled: false}}}

- base: application
  says: image must be an image reference
  pass:
    - spec: {workload: {image: "localhost:5000/shop@sha256:0123"}}
  fail:
    - spec: {workload: {image: "ghcr.io/org/shop:v1 "}}
    - spec: {workload: {image: "shop\n"}}

- base: application
  says: minReplicas must not be greater than maxReplicas
  pass:
    - spec: {scaling: {minReplicas: 12}}
  fail:
    - spec: {scaling: {minReplicas: 13}}

- base: application
  says: locale must be C, POSIX or a UTF-8 locale
  pass:
    - spec: {database: {locale: C}}
    - spec: {database: {locale: C.UTF-8}}
    - spec: {database: {locale: sv_SE.utf8}}
    - spec: {database: {locale: sr_RS.UTF-8@latin}}
  fail:
    - spec: {database: {locale: sv_SE}}
    - spec: {database: {locale: sv-SE.UTF-8}}
    - spec: {database: {locale: "C --data-checksums"}}

- base: application
  says: PostgreSQL already has the databases
  pass:
    - spec: {database: {additionalDatabases: [app_queue, template]}}
  fail:
    - spec: {database: {additionalDatabases: [app]}}
    - spec: {database: {additionalDatabases: [queue, template1]}}

- base: application
  says: secretRef selects an existing database that the operator does not manage
  pass:
    - spec: {database: {secretRef: {name: own}, version: null, size: null, storage: null, highAvailability: null, maxConnections: null, backup: null, deletionPolicy: null}}
  fail:
    - spec: {database: {secretRef: {name: own}, importFrom: own, version: null, size: null, storage: null, highAvailability: null, maxConnections: null, backup: null, deletionPolicy: null}}
    - spec: {database: {secretRef: {name: own}, locale: C, version: null, size: null, storage: null, highAvailability: null, maxConnections: null, backup: null, deletionPolicy: null}}
    - spec: {database: {secretRef: {name: own}, additionalDatabases: [queue], version: null, size: null, storage: null, highAvailability: null, maxConnections: null, backup: null, deletionPolicy: null}}
    - spec: {database: {secretRef: {name: own}}}
    - spec: {database: {secretRef: {name: own}, version: null, size: null, storage: null, highAvailability: null, maxConnections: null, backup: null}}
    - spec: {database: {secretRef: {name: own}, version: null, size: null, storage: null, highAvailability: null, backup: null, deletionPolicy: null}}

- base: application
  says: "workload.replicas: 0 does not stop the pods"
  pass:
    - spec: {scaling: null, workload: {replicas: 0}}
  fail:
    - spec: {workload: {replicas: 0}}

- base: application
  says: "replicas: 0 does not stop the worker"
  pass:
    - spec: {workers: [{name: a, replicas: 0}]}
  fail:
    - spec: {workers: [{name: a, replicas: 0, scaling: {maxReplicas: 3}}]}

- base: application
  says: a mount path has a different key
  immutable: true
  stored: {spec: {scaling: null, workload: {replicas: 1}, volume: {storage: 1Gi, shared: true, paths: {uploads: /files, logs: /logs}}}}
  pass:
    - spec: {volume: {paths: {uploads: /srv}}}
    - spec: {volume: {paths: {logs: null, cache: /cache}}}
  fail:
    - spec: {volume: {paths: {uploads: null, files: /files}}}
    - spec: {volume: {paths: {uploads: /logs, logs: /files}}}

- base: application
  says: storage cannot shrink
  immutable: true
  pass:
    - spec: {database: {storage: 20480Mi}}
    - spec: {database: {secretRef: {name: own}, version: null, size: null, storage: null, highAvailability: null, maxConnections: null, backup: null, deletionPolicy: null}}
    - spec: {database: {storage: 1Ti}}
  fail:
    - spec: {database: {storage: 19Gi}}
    - spec: {database: {storage: null}} # the default is 10Gi

- base: application
  says: storage must be a size of at least 100Mi
  pass:
    - spec: {database: {storage: 1.5Ti}}
    - spec: {database: {storage: 100Mi}}
  fail:
    - spec: {database: {storage: 64Mi}}
    - spec: {database: {storage: 20GB}}
    - spec: {database: {storage: "20"}}
    - spec: {database: {storage: "-1Gi"}}

- base: application
  says: version must be only the major version
  pass:
    - spec: {database: {version: 16}}
    - spec: {database: {version: "16"}}
  fail:
    - spec: {database: {version: 9}}
    - spec: {database: {version: 160}}
    - spec: {database: {version: "16.4"}}

- base: application
  says: limits.memory must be a size
  pass:
    - spec: {workload: {resources: {limits: {memory: 1288490188800m}}}} # 1.2Gi, as Kubernetes prints it
    - spec: {workload: {resources: {limits: {memory: 536870912}}}}
    - spec: {workload: {resources: {limits: {memory: "0"}}}}
    - spec: {workload: {resources: {requests: {memory: 512m}}}}
  fail:
    - spec: {workload: {resources: {limits: {memory: 512m}}}}
    - spec: {workload: {resources: {limits: {memory: 512}}}}
    - spec: {workers: [{name: a, resources: {limits: {memory: "8"}}}]}

- base: application
  says: secretRef selects an existing cache that the operator does not manage
  pass:
    - spec: {cache: {secretRef: {name: own}, size: null}}
  fail:
    - spec: {cache: {secretRef: {name: own}}}

- base: application
  says: secretRef selects an existing queue that the operator does not manage
  pass:
    - spec: {queue: {secretRef: {name: own}, size: null, highAvailability: null, deletionPolicy: null}}
  fail:
    - spec: {queue: {secretRef: {name: own}}}

- base: application
  says: availability must be a percentage from 95 to 99.99
  pass:
    - spec: {observability: {objectives: {availability: "95"}}}
    - spec: {observability: {objectives: {availability: "99.99"}}}
  fail:
    - spec: {observability: {objectives: {availability: "94.9"}}}
    - spec: {observability: {objectives: {availability: "99.999"}}}
    - spec: {observability: {objectives: {availability: "high"}}}

- base: application
  says: latencyP99 must be a duration
  pass:
    - spec: {observability: {objectives: {latencyP99: 1.5s}}}
  fail:
    - spec: {observability: {objectives: {latencyP99: 0ms}}}
    - spec: {observability: {objectives: {latencyP99: 1m}}}
    - spec: {observability: {objectives: {latencyP99: "300"}}}

# App and AppClass

- base: app
  says: metadata.name is used in the names of a namespace and an Application
  pass:
    - metadata: {name: a-name-of-forty-characters-xxxxxxxxxxxxx}
  fail:
    - metadata: {name: a-name-of-forty-characters-xxxxxxxxxxxxxx}
    - metadata: {name: 1st}
    - metadata: {name: invoice.bot}

- base: app
  says: classRef cannot be changed until the App has the ClassReady condition
  immutable: true
  status: # as release 0.6 leaves it
    conditions: [{type: Ready, status: "True", reason: Ready, message: "", lastTransitionTime: "2026-12-01T00:00:00Z"}]
  pass:
    - spec: {classRef: {name: sandbox}}
  fail:
    - spec: {classRef: {name: other}}

- base: app
  says: expiry must be a time
  pass:
    - spec: {expiry: "2027-03-31T00:00:00.5+02:00"}
    - spec: {expiry: "2027-03-31"}
  fail:
    - spec: {expiry: "31.03.2027"}
    - spec: {expiry: "2027-02-30"}
    - spec: {expiry: "2027-03-31T12:00"}
    - spec: {promotion: null, expiry: "2027-03-31t00:00:00z"}
    - spec: {expiry: "1969-12-31T00:00:00Z"}

# Without a promotion, nobody has to know any of this.
- base: app
  says: a promotion needs an owner
  pass:
    - spec: {promotion: null, owner: null}
  fail:
    - spec: {owner: null}

- base: app
  says: a promotion needs an expiry
  pass:
    - spec: {promotion: null, expiry: null}
  fail:
    - spec: {expiry: null}

- base: app
  says: a promotion needs dataScopes
  pass:
    - spec: {promotion: null, dataScopes: null}
  fail:
    - spec: {dataScopes: null}
    - spec: {dataScopes: []}

- base: app
  says: a promotion needs a purpose
  pass:
    - spec: {promotion: null, purpose: null}
  fail:
    - spec: {purpose: null}

- base: app
  says: image must include a digest
  pass:
    - spec: {promotion: {image: "localhost:5000/shop:1@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"}}
  fail:
    - spec: {promotion: {image: "example.com/shop:1"}}
    - spec: {promotion: {image: "example.com/shop/../other@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"}}

- base: app
  says: cpu must be a positive number of cores
  pass:
    - spec: {resourceCaps: {cpu: 500m}}
  fail:
    - spec: {resourceCaps: {cpu: four}}
    - spec: {resourceCaps: {cpu: 0}}
    - spec: {resourceCaps: {cpu: "0"}}

- base: app
  says: memory must be a size
  pass:
    - spec: {resourceCaps: {memory: 500M}}
  fail:
    - spec: {resourceCaps: {memory: 8GB}}
    - spec: {resourceCaps: {memory: "-1"}}
    - spec: {resourceCaps: {memory: 512m}}
    - spec: {resourceCaps: {memory: "8"}}

- base: app
  says: storage must be a size such as 20Gi
  pass:
    - spec: {resourceCaps: {storage: 64Mi}}
  fail:
    - spec: {resourceCaps: {storage: 20GB}}
    - spec: {resourceCaps: {storage: "0"}}

- base: app
  says: monthlyCost must be a positive number without a currency
  pass:
    - spec: {resourceCaps: {monthlyCost: "0.5"}}
  fail:
    - spec: {resourceCaps: {monthlyCost: "0"}}
    - spec: {resourceCaps: {monthlyCost: 150 EUR}}
    - spec: {resourceCaps: {monthlyCost: -1}}

- base: appclass
  says: repository must have the form owner/name
  pass:
    - spec: {git: {provider: GitLab, repository: a/b/c}}
  fail:
    - spec: {git: {repository: a/b/c}}
    - spec: {git: {provider: null, repository: a/b/c}}

- base: appclass
  says: a limit must be a number or a size that is not negative
  pass:
    - spec: {extraCaps: {requests.nvidia.com/gpu: 0, count/secrets: 50, limits.ephemeral-storage: 1.5Gi}}
  fail:
    - spec: {extraCaps: {count/secrets: -1}}

- base: appclass
  says: namespace must be a valid namespace name
  pass:
    - spec: {git: {namespace: team-__APP__}}
    - spec: {git: {namespace: __APP__}}
    - spec: {git: {namespace: "apps-${CLUSTER}"}} # Flux replaces it
  fail:
    - spec: {git: {namespace: Production}}
    - spec: {git: {namespace: team-__APP_NAMESPACE__}}
    - spec: {git: {namespace: apps.example}}
    - spec: {git: {namespace: apps-}}

- base: appclass
  says: namespace is required
  pass:
    - spec: {git: null}
  fail:
    - spec: {git: {namespace: null}}
    - spec: {git: {namespace: ""}}

- base: appclass
  says: caps.monthlyCost is not measured
  pass:
    - spec: {cost: null, caps: {monthlyCost: null}}
  fail:
    - spec: {cost: null}

- base: appclass
  says: caps must set cpu, memory, storage and pods
  pass:
    - spec: {caps: {monthlyCost: null}}
  fail:
    - spec: {caps: {cpu: null}}
    - spec: {caps: {memory: null}}
    - spec: {caps: {storage: null}}
    - spec: {caps: {pods: null}}
