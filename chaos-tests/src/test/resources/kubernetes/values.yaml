# KubernetesIT's values, beside the addresses of its servers. The pods fit on a node with two cores.
gateway:
  resources: {requests: {cpu: 250m}}
job:
  flink:
    execution.checkpointing.interval: 2 s
  jobManager:
    standby: true
    resources: {requests: {cpu: 125m}}
  taskManager:
    resources: {requests: {cpu: 250m}}
worker:
  resources: {requests: {cpu: 100m}}
env:
  - {name: JAVA_TOOL_OPTIONS, value: "-XX:TieredStopAtLevel=1"}
