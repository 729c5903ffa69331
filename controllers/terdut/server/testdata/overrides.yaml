apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata: {name: terdut, namespace: oncall}
spec:
  database:
    dsn: postgres://terdut@db-0:5432,db-1:5432/terdut?sslmode=verify-ca
    caSecretRef: {name: company, key: root.pem}
  args: [serve, --database=$(TERDUT_DATABASE_URL)]
  extraEnv:
    - {name: TERDUT_LISTEN_ADDR, value: "0.0.0.0:8080"}
    - {name: PUBLIC_URL, value: $(TERDUT_BASE_URL)}
