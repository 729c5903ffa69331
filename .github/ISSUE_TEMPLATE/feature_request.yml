name: Feature request
description: Describe a task that the operator should make possible or easier.
labels: [enhancement]
body:
  - type: textarea
    id: task
    attributes:
      label: What are you trying to do?
      description: Describe the task, and whether you do it as a platform team or as an application team.
    validations:
      required: true
  - type: textarea
    id: workaround
    attributes:
      label: How do you do it today?
      description: Describe your workaround, if you have one, and why it is not enough.
  - type: textarea
    id: proposal
    attributes:
      label: What would you like instead?
      description: An example manifest or command helps. Existing manifests and commands must keep working.
