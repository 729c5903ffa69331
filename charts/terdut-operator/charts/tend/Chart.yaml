apiVersion: v2
name: tend
description: Custom resource definitions of the tend module of terdut-operator.
# Released only as part of the parent chart.
version: 0.0.0
