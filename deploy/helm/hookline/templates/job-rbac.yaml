{{- $leader := printf "%s-cluster-config-map" (include "hookline.clusterId" $) }}
{{- $checkpoints := printf "%s-%s-config-map" (include "hookline.clusterId" $) (include "hookline.jobId" $) }}
{{- range $component := list "jobmanager" "taskmanager" }}
{{- $this := list $ $component }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "hookline.metadata" $this | nindent 2 }}
  annotations: {{ toJson $.Values.job.serviceAccountAnnotations }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "hookline.metadata" $this | nindent 2 }}
rules:
  - {apiGroups: [""], resources: [configmaps], resourceNames: [{{ $leader }}], verbs: [get, list, watch]}
  {{- if eq $component "jobmanager" }}
  # No delete: only a person may remove the list of checkpoints (ADR 0017).
  - {apiGroups: [""], resources: [configmaps], resourceNames: [{{ $leader }}, {{ $checkpoints }}], verbs: [get, update, patch]}
  # Kubernetes cannot limit create to names.
  - {apiGroups: [""], resources: [configmaps], verbs: [create]}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "hookline.metadata" $this | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $.Release.Name }}-{{ $component }}}
subjects:
  - {kind: ServiceAccount, name: {{ $.Release.Name }}-{{ $component }}, namespace: {{ quote $.Release.Namespace }}}
{{- end }}
