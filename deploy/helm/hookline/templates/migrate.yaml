{{- $this := list $ "migrate" }}
{{- $installation := include "hookline.installation" $ }}
# Checks the settings of all pods, and creates tables, users and topics, before any other pod is created or replaced.
# The other ConfigMaps still have the old values then, so the hook has copies. A failed Job stays, with its log.
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "hookline.metadata" $this | nindent 2 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-weight: "-1"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
data:
  installation.yaml: |
    {{- $installation | nindent 4 }}
  {{- range list "gateway" "worker" "console" "job" }}
  {{ . }}.yaml: |
    {{- include "hookline.merge" (list $ (printf "hookline.%sSettings" .) (index $.Values .).settings) | nindent 4 }}
  {{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "hookline.metadata" (list $ "migrate-tables") | nindent 2 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-weight: "-1"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
data: {{ toJson .Values.clickhouse.tables }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "hookline.metadata" (list $ "migrate-rules") | nindent 2 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-weight: "-1"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
data: {{ toJson .Values.worker.rules }}
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "hookline.metadata" $this | nindent 2 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 1
  activeDeadlineSeconds: 3600
  template:
    metadata:
      {{- include "hookline.podMetadata" (append $this $installation) | nindent 6 }}
    spec:
      {{- include "hookline.pod" $this | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: migrate
          {{- include "hookline.container" (list $ "cli" .Values.cli.resources) | nindent 10 }}
          args: [migrate, --wait, "60", --settings, /etc/hookline, --ignore-table-errors]
          env:
            - {name: HOOKLINE_CONNECTIONS, value: /etc/hookline-connections}
            {{- include "hookline.env" (list $
                  "HOOKLINE_MIGRATION_PASSWORD" "HOOKLINE_JOB_PASSWORD" "HOOKLINE_BUILDER_PASSWORD?"
                  "HOOKLINE_ANALYST_PASSWORD" "HOOKLINE_AUDITOR_PASSWORD" "HOOKLINE_WRITER_PASSWORD" "HOOKLINE_OUTBOX_PASSWORD?"
                  "HOOKLINE_ERASURE_KEY?" "HOOKLINE_BACKUP_ACCESS_KEY_ID?" "HOOKLINE_BACKUP_SECRET_ACCESS_KEY?" "HOOKLINE_REDIS_PASSWORD?"
                  "HOOKLINE_HASH_KEY?" "HOOKLINE_CONSOLE_PASSWORD?" "HOOKLINE_READ_TOKEN?" "HOOKLINE_METRICS_TOKEN?") | indent 12 }}
          volumeMounts:
            {{- include "hookline.volumeMounts" $ | nindent 12 }}
            - {name: credentials, mountPath: /etc/hookline-credentials, readOnly: true}
            - {name: connection-files, mountPath: /etc/hookline-connections, readOnly: true}
            - {name: rules, mountPath: /etc/hookline-rules, readOnly: true}
            - {name: tables, mountPath: /etc/hookline-tables, readOnly: true}
      volumes:
        {{- include "hookline.volumes" (list $ (list "migrate") (list .Values.gateway.secret .Values.worker.secret .Values.kafka.secret)) | nindent 8 }}
        {{- include "hookline.credentialsVolume" $this | nindent 8 }}
        {{- include "hookline.connectionsVolume" $ | nindent 8 }}
        - {name: rules, configMap: {name: {{ .Release.Name }}-migrate-rules}}
        - {name: tables, configMap: {name: {{ .Release.Name }}-migrate-tables}}
