kafka:
  bootstrapServers: "${HOOKLINE_KAFKA}"
  clientProperties: kafka.properties
clickhouse:
  url: "${HOOKLINE_CLICKHOUSE}"
  password: "${HOOKLINE_WRITER_PASSWORD}"
  rejectedBlocksDirectory: /var/lib/hookline/flink/rejected-blocks
