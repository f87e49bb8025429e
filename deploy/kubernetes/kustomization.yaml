# Hookline on Kubernetes: kubectl apply -k deploy/kubernetes. docs/guides/kubernetes.md says what it needs.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: hookline

resources: [gateway.yaml, job.yaml, worker.yaml, console.yaml]

# The targets of deploy/docker/Dockerfile. Set newName to the pushed image, and use one tag for all.
images:
  - {name: hookline/gateway, newName: hookline/gateway, newTag: local}
  - {name: hookline/job, newName: hookline/job, newTag: local}
  - {name: hookline/worker, newName: hookline/worker, newTag: local}
  - {name: hookline/console, newName: hookline/console, newTag: local}
  - {name: hookline/cli, newName: hookline/cli, newTag: local}

# A changed file changes its ConfigMap's name, which replaces the pods that use it.
configMapGenerator:
  - {name: hookline-addresses, envs: [addresses.env]}
  - {name: hookline-gateway, files: [settings/gateway.yaml]}
  - {name: hookline-job, files: [settings/job.yaml, settings/installation.yaml]}
  - {name: hookline-worker, files: [settings/worker.yaml]}
  - {name: hookline-console, files: [settings/console.yaml]}

configurations: [flink-references.yaml]
