# A chart like the one that helm create writes, with a claim and a disruption budget.
apiVersion: v2
name: web
version: 1.0.0
