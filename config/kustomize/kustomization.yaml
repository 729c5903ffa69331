# Lets images, configMapGenerator and secretGenerator reach the operator's resources. List this folder under components.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
configurations: [fields.yaml]
