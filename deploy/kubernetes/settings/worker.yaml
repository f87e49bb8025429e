listen: 0.0.0.0:8084
kafka:
  bootstrapServers: "${HOOKLINE_KAFKA}"
flink: http://hookline-job-rest:8081
erasure:
  key: "${HOOKLINE_ERASURE_KEY:-}"
clickhouse:
  url: "${HOOKLINE_CLICKHOUSE}"
  analystPassword: "${HOOKLINE_ANALYST_PASSWORD}"
  auditorPassword: "${HOOKLINE_AUDITOR_PASSWORD}"
  writerPassword: "${HOOKLINE_WRITER_PASSWORD}"
