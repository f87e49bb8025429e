kafka:
  bootstrapServers: "${HOOKLINE_KAFKA}"
  clientProperties: kafka.properties
clickhouse:
  url: "${HOOKLINE_CLICKHOUSE}"
  password: "${HOOKLINE_WRITER_PASSWORD}"
  refusedBlocks: /var/lib/hookline/flink/refused-blocks
