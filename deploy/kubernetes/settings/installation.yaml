# For hookline migrate.
kafka:
  bootstrapServers: "${HOOKLINE_KAFKA}"
  clientProperties: kafka.properties
gateway: http://hookline-gateway:8080
admin: http://hookline-admin:8081
flink: http://hookline-job-rest:8081
clickhouse:
  url: "${HOOKLINE_CLICKHOUSE}"
  analystPassword: "${HOOKLINE_ANALYST_PASSWORD}"
  auditorPassword: "${HOOKLINE_AUDITOR_PASSWORD}"
  writerPassword: "${HOOKLINE_WRITER_PASSWORD}"
  jobPassword: "${HOOKLINE_JOB_PASSWORD}"
  migrationUser: "${HOOKLINE_MIGRATION_USER}"
  migrationPassword: "${HOOKLINE_MIGRATION_PASSWORD}"
