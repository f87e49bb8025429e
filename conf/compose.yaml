# With `--installation conf/compose.yaml`, the commands work on a Compose stack on this machine, whose ports
# deploy/docker/host-ports.yml publishes. For another installation, copy this file or set the variables.
gateway: "${HOOKLINE_GATEWAY:-http://127.0.0.1:8080}"
admin: "${HOOKLINE_ADMIN:-http://127.0.0.1:8081}"
kafka:
  bootstrapServers: "${HOOKLINE_KAFKA:-127.0.0.1:9092}"
  prefix: "${HOOKLINE_KAFKA_PREFIX:-}"
  # a Kafka client properties file with the SASL and TLS settings; empty for none
  clientProperties: "${HOOKLINE_KAFKA_PROPERTIES:-}"
  maxRecordSize: "${HOOKLINE_KAFKA_MAX_RECORD_SIZE:-28MiB}"
# With false, a single-replica topic does not sync its records to disk, so a power cut loses acknowledged events.
sync: "${HOOKLINE_SYNC:-true}"
flink: "${HOOKLINE_FLINK:-https://127.0.0.1:8082}"
# the directory with the admin token and Flink's key store: docs/install/compose.md#run-commands-on-the-host
credentials: "${HOOKLINE_CREDENTIALS:-}"
clickhouse:
  url: "${HOOKLINE_CLICKHOUSE:-http://127.0.0.1:8123}"
  analystPassword: "${HOOKLINE_ANALYST_PASSWORD}"
  auditorPassword: "${HOOKLINE_AUDITOR_PASSWORD:-}"
  # for `migrate` and `rebuild`, and for `audit` to store its result
  writerPassword: "${HOOKLINE_WRITER_PASSWORD:-}"
  # for `query --build`; `migrate` gives it to the user
  builderPassword: "${HOOKLINE_BUILDER_PASSWORD:-}"
  # only for `migrate` and `recover`, which create the users
  jobPassword: "${HOOKLINE_JOB_PASSWORD:-}"
  migrationUser: "${HOOKLINE_MIGRATION_USER:-}"
  migrationPassword: "${HOOKLINE_MIGRATION_PASSWORD:-}"
  # for replicated tables: docs/install/replicated-clickhouse.md
  cluster: "${HOOKLINE_CLICKHOUSE_CLUSTER:-}"
# with the `outbox` profile: postgresql://127.0.0.1:5432/hookline
outbox:
  url: "${HOOKLINE_OUTBOX:-}"
  password: "${HOOKLINE_OUTBOX_PASSWORD:-}"
backup:
  # a directory in ClickHouse's container, or an S3 URL
  to: "${HOOKLINE_BACKUP_TO:-/var/lib/clickhouse/user_files/backups}"
  accessKeyId: "${HOOKLINE_BACKUP_ACCESS_KEY_ID:-}"
  secretAccessKey: "${HOOKLINE_BACKUP_SECRET_ACCESS_KEY:-}"
# The erasure key and list (docs/operate/personal-data.md). The worker and the commands must use the same key.
erasure:
  directory: "${HOOKLINE_ERASURE_DIR:-}"
  key: "${HOOKLINE_ERASURE_KEY:-}"
worker: "${HOOKLINE_WORKER:-http://127.0.0.1:8084}"
console: "http://127.0.0.1:${HOOKLINE_CONSOLE_PORT:-8083}"
# the directory in which `connect` stores connections, if the gateway and the worker read it
connectionStore: "${HOOKLINE_CONNECTIONS:-}"
# the gateway's settings, whose secrets `send` and `demo` use to sign their webhooks
gatewayConfig: "${HOOKLINE_GATEWAY_CONFIG:-demo.yaml}"
