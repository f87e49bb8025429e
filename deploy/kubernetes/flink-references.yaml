# Where kustomize finds the names of images and ConfigMaps in a FlinkDeployment.
images:
  - {kind: FlinkDeployment, path: spec/image}
nameReference:
  - kind: ConfigMap
    version: v1
    fieldSpecs:
      - {kind: FlinkDeployment, path: spec/podTemplate/spec/containers/envFrom/configMapRef/name}
      - {kind: FlinkDeployment, path: spec/podTemplate/spec/volumes/projected/sources/configMap/name}
      - {kind: FlinkDeployment, path: spec/jobManager/podTemplate/spec/initContainers/envFrom/configMapRef/name}
