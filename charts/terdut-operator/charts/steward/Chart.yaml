apiVersion: v2
name: steward
description: Custom resource definitions of the steward module of terdut-operator.
# Released only as part of the parent chart.
version: 0.0.0
