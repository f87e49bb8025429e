# The job's settings; docs/reference/configuration.md lists all settings and their defaults.
kafka:
  bootstrapServers: "${HOOKLINE_KAFKA:-127.0.0.1:9092}"
  prefix: "${HOOKLINE_KAFKA_PREFIX:-}"
  # a Kafka client properties file with the SASL and TLS settings
  clientProperties: "${HOOKLINE_KAFKA_PROPERTIES:-}"
  maxRecordSize: "${HOOKLINE_KAFKA_MAX_RECORD_SIZE:-28MiB}"
clickhouse:
  url: "${HOOKLINE_CLICKHOUSE:-http://127.0.0.1:8123}"
  password: "${HOOKLINE_JOB_PASSWORD:-}"
  # directory for blocks whose data ClickHouse rejects
  rejectedBlocksDirectory: "${HOOKLINE_REJECTED_BLOCKS_DIR:-}"
windows:
  # 'off' records no hourly activity per person (docs/operate/store-less.md)
  hourlyActivity: "${HOOKLINE_HOURLY_ACTIVITY:-on}"
