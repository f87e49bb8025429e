{{/* The settings files of the processes. The argument is $. */}}

{{/* (list $ TEMPLATE OVERRIDES) */}}
{{- define "hookline.merge" -}}
{{- $defaults := include (index . 1) (first .) | fromYaml -}}
{{- with $defaults.Error }}{{ fail . }}{{ end -}}
{{- mergeOverwrite $defaults (deepCopy (last . | default dict)) | toYaml -}}
{{- end }}

{{- define "hookline.kafka" -}}
kafka:
  bootstrapServers: {{ required "kafka.bootstrapServers is missing: set it to your brokers, such as kafka-1:9092,kafka-2:9092" .Values.kafka.bootstrapServers | quote }}
  {{- with .Values.kafka.prefix }}
  prefix: {{ quote . }}
  {{- end }}
  clientProperties: {{ empty .Values.kafka.secret | ternary "" "kafka.properties" | quote }}
  {{- with .Values.kafka.maxRecordSize }}
  maxRecordSize: {{ . }}
  {{- end }}
{{- end }}

{{/* For the processes that read the job's progress from its consumer group. */}}
{{- define "hookline.kafkaWithJobGroup" -}}
{{ include "hookline.kafka" . }}
  {{- with ((.Values.job.settings).kafka).groupId }}
  jobGroupId: {{ toJson . }}
  {{- end }}
{{- end }}

{{- define "hookline.outbox" -}}
outbox:
  url: {{ quote .Values.outbox.url }}
  user: {{ quote .Values.outbox.user }}
  password: "${HOOKLINE_OUTBOX_PASSWORD:-}"
{{- end }}

{{- define "hookline.clickhouse" -}}
clickhouse:
  url: {{ required "clickhouse.url is missing: set it to one server's HTTP interface, such as http://clickhouse:8123" .Values.clickhouse.url | quote }}
  database: {{ quote .Values.clickhouse.database }}
{{- end }}

{{- define "hookline.backup" -}}
{{- $to := required "backup.to is missing: the worker deletes old events from Kafka, so only a backup can bring them back. Set it to a location such as https://my-bucket.s3.eu-west-1.amazonaws.com/backups, or to none if you back up ClickHouse yourself" .Values.backup.to }}
{{- $none := eq $to "none" }}
{{- if and $none .Values.backup.interval }}
{{- fail "backup.interval needs a location, but backup.to is none: set backup.to, or remove backup.interval" }}
{{- end }}
{{- if hasKey ((.Values.worker.settings).backup | default dict) "to" }}
{{- fail "worker.settings.backup.to would hide the location from the commands: remove it, and set backup.to" }}
{{- end -}}
backup:
  to: {{ ternary "" $to $none | quote }}
  interval: {{ dig "interval" (ternary "" "1d" $none) .Values.backup | quote }}
  accessKeyId: "${HOOKLINE_BACKUP_ACCESS_KEY_ID:-}"
  secretAccessKey: "${HOOKLINE_BACKUP_SECRET_ACCESS_KEY:-}"
{{- end }}

{{- define "hookline.s3Path" -}}
{{- required "s3.path is missing: set it to the place for the job's checkpoints, such as s3://my-bucket/hookline" .Values.s3.path | trimSuffix "/" -}}
{{- end }}

{{- define "hookline.organisations" -}}
{{- if not .Values.gateway.organisations }}
{{- fail "gateway.organisations is empty: add one, such as {my-company: {secrets: {github: [\"${file:my-company-github}\"]}}}" }}
{{- end }}
{{- range $name, $organisation := .Values.gateway.organisations }}
{{- range $source, $secrets := $organisation.secrets }}
{{- range $secrets }}
{{- $value := . }}
{{- if kindIs "map" . }}{{ $value = .value }}{{ end }}
{{- if not (hasPrefix "${" (toString $value)) }}
{{- fail (printf "gateway.organisations.%s.secrets.%s holds a secret in plain text: put it into the Secret %s, and write \"${file:KEY}\"" $name $source $.Values.gateway.secret) }}
{{- end }}
{{- end }}
{{- end }}
{{- end -}}
organisations: {{ toJson .Values.gateway.organisations }}
{{- end }}

{{- define "hookline.gatewaySettings" -}}
{{- if (.Values.gateway.settings).demo }}
{{- fail "gateway.settings.demo would accept the demo's public secrets: remove it, and put your own into gateway.secret" }}
{{- end -}}
listen: 0.0.0.0:8080
admin: 0.0.0.0:8081
durability: {{ empty .Values.outbox.url | ternary "kafka" "kafka-or-outbox" }}
redis:
  url: {{ required "redis.url is missing: set it to the Redis that the gateways share, such as redis://redis:6379" .Values.redis.url | quote }}
  user: {{ quote .Values.redis.user }}
  password: "${HOOKLINE_REDIS_PASSWORD:-}"
{{ include "hookline.kafka" . }}
{{ include "hookline.outbox" . }}
{{ include "hookline.organisations" . }}
{{- end }}

{{- define "hookline.jobSettings" -}}
{{ include "hookline.kafka" . }}
{{ include "hookline.clickhouse" . }}
  password: "${HOOKLINE_JOB_PASSWORD}"
  rejectedBlocksDirectory: {{ printf "%s/rejected-blocks" (include "hookline.s3Path" .) | quote }}
{{- end }}

{{- define "hookline.workerSettings" -}}
listen: 0.0.0.0:8084
flink: {{ include "hookline.flinkUrls" . }}
admin: http://{{ .Release.Name }}-gateway-pods:8081
rules: {{ empty .Values.worker.rules | ternary "/opt/hookline/rules" "/etc/hookline-rules" }}
connections: /etc/hookline-connections
imports:
  journals: /var/lib/hookline-journals
  gateway: http://{{ .Release.Name }}-gateway:8080
destinations:
  team: {template: slack}
  digest: {template: slack, concurrency: 1}
  github-comments: {template: comment, onUnknown: hold, concurrency: 1}
  gitlab-comments: {template: comment, onUnknown: hold, concurrency: 1}
  gitea-comments: {template: comment, onUnknown: hold, concurrency: 1}
  jira-comments: {template: jira-comment, onUnknown: hold, concurrency: 1}
erasure:
  key: "${HOOKLINE_ERASURE_KEY:-}"
{{ include "hookline.kafkaWithJobGroup" . }}
{{ include "hookline.outbox" . }}
{{ include "hookline.backup" . }}
{{ include "hookline.clickhouse" . }}
  analystPassword: "${HOOKLINE_ANALYST_PASSWORD}"
  auditorPassword: "${HOOKLINE_AUDITOR_PASSWORD}"
  writerPassword: "${HOOKLINE_WRITER_PASSWORD}"
{{- end }}

{{- define "hookline.consoleSettings" -}}
listen: 0.0.0.0:8083
password: "${HOOKLINE_CONSOLE_PASSWORD:-}"
readToken: "${HOOKLINE_READ_TOKEN:-}"
metricsToken: "${HOOKLINE_METRICS_TOKEN:-}"
admin: http://{{ .Release.Name }}-gateway-pods:8081
flink: {{ include "hookline.flinkUrls" . }}
worker: http://{{ .Release.Name }}-worker:8084
{{ include "hookline.clickhouse" . }}
  analystPassword: "${HOOKLINE_ANALYST_PASSWORD}"
  auditorPassword: "${HOOKLINE_AUDITOR_PASSWORD}"
{{- end }}

{{- define "hookline.installation" -}}
gateway: http://{{ .Release.Name }}-gateway:8080
admin: http://{{ .Release.Name }}-gateway-pods:8081
flink: {{ include "hookline.flinkUrls" . }}
worker: http://{{ .Release.Name }}-worker:8084
gatewayConfig: gateway.yaml
connectionStore: /etc/hookline-connections
credentials: /etc/hookline-credentials
tables: /etc/hookline-tables
erasure:
  key: "${HOOKLINE_ERASURE_KEY:-}"
  {{- if .Values.cli.erasuresClaim }}
  directory: /var/lib/hookline/erasures
  {{- end }}
{{ include "hookline.kafkaWithJobGroup" . }}
{{ include "hookline.outbox" . }}
{{ include "hookline.backup" . }}
{{ include "hookline.clickhouse" . }}
  {{- with .Values.clickhouse.cluster }}
  cluster: {{ quote . }}
  {{- end }}
  analystPassword: "${HOOKLINE_ANALYST_PASSWORD}"
  auditorPassword: "${HOOKLINE_AUDITOR_PASSWORD}"
  writerPassword: "${HOOKLINE_WRITER_PASSWORD}"
  jobPassword: "${HOOKLINE_JOB_PASSWORD}"
  builderPassword: "${HOOKLINE_BUILDER_PASSWORD:-}"
  migrationUser: {{ quote .Values.clickhouse.migrationUser }}
  migrationPassword: "${HOOKLINE_MIGRATION_PASSWORD}"
{{- end }}
