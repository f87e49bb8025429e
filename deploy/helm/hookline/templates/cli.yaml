{{- if .Values.cli.enabled }}
{{- $this := list $ "cli" }}
{{- $installation := include "hookline.installation" $ }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "hookline.metadata" $this | nindent 2 }}
data:
  installation.yaml: |
    {{- $installation | nindent 4 }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "hookline.metadata" (list $ "tables") | nindent 2 }}
data: {{ toJson .Values.clickhouse.tables }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "hookline.metadata" $this | nindent 2 }}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector:
    matchLabels:
      {{- include "hookline.selector" $this | nindent 6 }}
  template:
    metadata:
      {{- include "hookline.podMetadata" (append $this (toJson (list $installation .Values.gateway.organisations .Values.worker .Values.clickhouse.tables))) | nindent 6 }}
    spec:
      {{- include "hookline.pod" $this | nindent 6 }}
      # As a container's first process, sleep ignores SIGTERM.
      terminationGracePeriodSeconds: 1
      containers:
        - name: cli
          {{- include "hookline.container" (list $ "cli" .Values.cli.resources) | nindent 10 }}
          command: [sleep, infinity]
          env:
            - {name: HOOKLINE_CONNECTIONS, value: /etc/hookline-connections}
            {{- include "hookline.env" (list $
                  "HOOKLINE_MIGRATION_PASSWORD" "HOOKLINE_JOB_PASSWORD" "HOOKLINE_BUILDER_PASSWORD?"
                  "HOOKLINE_ANALYST_PASSWORD" "HOOKLINE_AUDITOR_PASSWORD" "HOOKLINE_WRITER_PASSWORD" "HOOKLINE_OUTBOX_PASSWORD?"
                  "HOOKLINE_ERASURE_KEY?" "HOOKLINE_HASH_KEY?" "HOOKLINE_BACKUP_ACCESS_KEY_ID?" "HOOKLINE_BACKUP_SECRET_ACCESS_KEY?") | indent 12 }}
          volumeMounts:
            {{- include "hookline.volumeMounts" $ | nindent 12 }}
            - {name: credentials, mountPath: /etc/hookline-credentials, readOnly: true}
            - {name: connection-files, mountPath: /etc/hookline-connections, readOnly: true}
            # where `alerts`, `import` and `reconcile` look for worker.yaml and apis.yaml
            - {name: settings, mountPath: /opt/hookline/conf, readOnly: true}
            - {name: rules, mountPath: /etc/hookline-rules, readOnly: true}
            - {name: tables, mountPath: /etc/hookline-tables, readOnly: true}
            {{- if .Values.cli.erasuresClaim }}
            - {name: erasures, mountPath: /var/lib/hookline}
            {{- end }}
      volumes:
        {{- include "hookline.volumes" (list $ (list "cli" "gateway" "worker") (list .Values.gateway.secret .Values.worker.secret .Values.kafka.secret)) | nindent 8 }}
        {{- include "hookline.credentialsVolume" $this | nindent 8 }}
        {{- include "hookline.connectionsVolume" $ | nindent 8 }}
        - {name: rules, configMap: {name: {{ .Release.Name }}-rules}}
        - {name: tables, configMap: {name: {{ .Release.Name }}-tables}}
        {{- with .Values.cli.erasuresClaim }}
        - {name: erasures, persistentVolumeClaim: {claimName: {{ quote . }}}}
        {{- end }}
{{- end }}
