apiVersion: tendtech.io/v1alpha1
kind: App
metadata:
  # The sandbox is the namespace tend-app-invoice-bot.
  name: invoice-bot
spec:
  classRef:
    name: sandbox
  # Your name in `kubectl auth whoami`. From Kubernetes 1.36, the API server fills it in.
  requestedBy: alice
  # Who can use the sandbox. Default: requestedBy.
  owner:
    user: alice
    group: finance
  # The sandbox is suspended on this date.
  expiry: "2030-03-31T00:00:00Z"
