apiVersion: v2
name: terdut
description: Custom resource definitions of the terdut module of terdut-operator.
# Released only as part of the parent chart.
version: 0.0.0
