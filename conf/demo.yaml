# The gateway's settings for the demo. By default, the gateway listens on loopback only. The default secrets
# below are public, so the local stack replaces them. Copy this file to add your own organisations.
listen: "${HOOKLINE_LISTEN_HOST:-127.0.0.1}:${HOOKLINE_GATEWAY_PORT:-8080}"
admin: "${HOOKLINE_LISTEN_HOST:-127.0.0.1}:${HOOKLINE_ADMIN_PORT:-8081}"
kafka:
  bootstrapServers: "${HOOKLINE_KAFKA:-127.0.0.1:9092}"
  prefix: "${HOOKLINE_KAFKA_PREFIX:-}"
  # a Kafka client properties file with the SASL and TLS settings
  clientProperties: "${HOOKLINE_KAFKA_PROPERTIES:-}"
  maxRecordSize: "${HOOKLINE_KAFKA_MAX_RECORD_SIZE:-28MiB}"
# with 'kafka-or-outbox', events that Kafka does not acknowledge are stored in PostgreSQL
durability: "${HOOKLINE_DURABILITY:-kafka}"
outbox:
  url: "${HOOKLINE_OUTBOX:-}"
  password: "${HOOKLINE_OUTBOX_PASSWORD:-}"
# Without a URL, claims (idempotency keys) are kept in memory, and only one gateway may run.
redis:
  url: "${HOOKLINE_REDIS:-}"
  user: "${HOOKLINE_REDIS_USER:-}"
  password: "${HOOKLINE_REDIS_PASSWORD:-}"
# Accepts the public secrets below. Remove this line from your copy.
demo: true
organisations:
  acme:
    secrets:
      github: ["${HOOKLINE_GITHUB_SECRET:-demo-github-secret}"]
      git: ["${HOOKLINE_GIT_SECRET:-demo-git-secret}"]
      jira: ["${HOOKLINE_JIRA_SECRET:-demo-jira-secret}"]
      custom-demo-shop: ["${HOOKLINE_GIT_SECRET:-demo-git-secret}"]
    sources:
      custom-demo-shop:
        signature: header:Shop-Signature
        timestamp: header:Shop-Timestamp
        signed: "shop:{timestamp}:{body}"
        id: id
        type: type
        time: created
  # for `demo --git`
  local:
    secrets:
      git: ["${HOOKLINE_GIT_SECRET:-demo-git-secret}"]
