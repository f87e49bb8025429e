kafka:
  bootstrapServers: "${HOOKLINE_KAFKA}"
  clientProperties: kafka.properties
clickhouse:
  url: "${HOOKLINE_CLICKHOUSE}"
  password: "${HOOKLINE_JOB_PASSWORD}"
  rejectedBlocksDirectory: /var/lib/hookline/flink/rejected-blocks
