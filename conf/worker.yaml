# The settings of the dispatcher, which runs the rules in rules/ and sends their messages. See docs/alerts.md.
listen: "${HOOKLINE_DISPATCHER_HOST:-127.0.0.1}:${HOOKLINE_DISPATCHER_PORT:-8084}"
outbox:
  url: "${HOOKLINE_OUTBOX:-}"
  password: "${HOOKLINE_OUTBOX_PASSWORD:-demo-outbox-password}"
kafka:
  bootstrapServers: "${HOOKLINE_KAFKA:-127.0.0.1:9092}"
  clientProperties: "${HOOKLINE_KAFKA_PROPERTIES:-}"
clickhouse:
  url: "${HOOKLINE_CLICKHOUSE:-http://127.0.0.1:8123}"
  analystPassword: "${HOOKLINE_ANALYST_PASSWORD:-demo-analyst-password}"
flink: "${HOOKLINE_FLINK:-http://127.0.0.1:8082}"
targets:
  # The shipped rules send here. Without a URL they are off.
  team:
    url: "${HOOKLINE_ALERT_URL:-}"
    template: slack
    secrets: ["${HOOKLINE_ALERT_SECRET:-}"]
    # private: also http://, and addresses of your own network
    network: "${HOOKLINE_ALERT_NETWORK:-public}"
    timeout: "${HOOKLINE_ALERT_TIMEOUT:-15s}"
