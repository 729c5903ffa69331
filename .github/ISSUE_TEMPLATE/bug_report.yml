name: Bug report
description: Report that the operator, the chart or the kubectl plugin does not work as documented.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: |
        Remove passwords, API keys and webhook URLs from everything that you paste.
        Do not report a vulnerability here. Follow the repository's security policy in SECURITY.md instead.
  - type: textarea
    id: problem
    attributes:
      label: What happened, and what did you expect?
    validations:
      required: true
  - type: textarea
    id: steps
    attributes:
      label: How can we reproduce it?
      description: Include the smallest manifest and the commands that show the problem.
    validations:
      required: true
  - type: dropdown
    id: component
    attributes:
      label: Component
      multiple: true
      options:
        - steward (Application)
        - terdut (on-call)
        - tend (App and AppClass)
        - kubectl plugin
        - Helm chart or manifests
        - documentation
  - type: textarea
    id: versions
    attributes:
      label: Versions
      description: >-
        Paste the output of `kubectl terdut version` and `kubectl version`. Add the versions of the other programs that are
        involved, such as CloudNativePG or terdut-server.
      render: text
    validations:
      required: true
  - type: textarea
    id: diagnostics
    attributes:
      label: Status and logs
      description: >-
        Paste the output of `kubectl terdut status` for the affected resource and of `kubectl terdut doctor`, and the relevant
        lines of the operator's log.
      render: text
