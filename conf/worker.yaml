# The worker's settings (docs/reference/worker.md).
# The worker audits new events and fills the typed tables, for which it needs the writer's password, and it checks
# the connected providers for missed deliveries. If an outbox is configured, it also runs the alert rules in rules/
# and sends their messages. An application, such as the delivery metrics, adds tasks of its own.
listen: "${HOOKLINE_WORKER_HOST:-127.0.0.1}:${HOOKLINE_WORKER_PORT:-8084}"
outbox:
  url: "${HOOKLINE_OUTBOX:-}"
  password: "${HOOKLINE_OUTBOX_PASSWORD:-}"
kafka:
  bootstrapServers: "${HOOKLINE_KAFKA:-127.0.0.1:9092}"
  prefix: "${HOOKLINE_KAFKA_PREFIX:-}"
  clientProperties: "${HOOKLINE_KAFKA_PROPERTIES:-}"
  maxRecordSize: "${HOOKLINE_KAFKA_MAX_RECORD_SIZE:-28MiB}"
clickhouse:
  url: "${HOOKLINE_CLICKHOUSE:-http://127.0.0.1:8123}"
  analystPassword: "${HOOKLINE_ANALYST_PASSWORD}"
  auditorPassword: "${HOOKLINE_AUDITOR_PASSWORD:-}"
  writerPassword: "${HOOKLINE_WRITER_PASSWORD:-}"
# The erasure key and list (docs/operate/personal-data.md). The worker and the commands must use the same key.
erasure:
  directory: "${HOOKLINE_ERASURE_DIR:-}"
  key: "${HOOKLINE_ERASURE_KEY:-}"
flink: "${HOOKLINE_FLINK:-http://127.0.0.1:8082}"
# The admin port of each gateway, from which the worker learns of outages (docs/connect/gaps.md).
admin: "${HOOKLINE_ADMIN:-}"
# How long payloads are kept, such as 90d. If empty, they are kept forever (docs/operate/store-less.md).
payloadRetention: "${HOOKLINE_PAYLOAD_RETENTION:-}"
# How long events are kept after their own time, such as 400d. If empty, forever (docs/operate/delete-events.md#delete-old-events).
eventRetention: "${HOOKLINE_EVENT_RETENTION:-}"
# eventRetentionBySource: {stripe: 3650d, segment: 90d, github: forever}
backup:
  to: "${HOOKLINE_BACKUP_TO:-}"
  accessKeyId: "${HOOKLINE_BACKUP_ACCESS_KEY_ID:-}"
  secretAccessKey: "${HOOKLINE_BACKUP_SECRET_ACCESS_KEY:-}"
  # such as 1d; without it the worker makes no backups. `hookline up` sets the variable to 1d by default.
  interval: "${HOOKLINE_BACKUP_INTERVAL:-}"
  # how many backup chains to keep in a directory on this machine; 0 keeps all
  keep: "${HOOKLINE_BACKUP_KEEP:-4}"
# The directory in which `hookline connect` stores connections (docs/connect/providers.md).
# The worker checks each GitHub and GitLab connection for missed deliveries.
connections: "${HOOKLINE_CONNECTIONS:-}"
# Where the worker sends events that it reads from a provider's API, and how often it polls a connection without webhooks.
imports:
  gateway: "${HOOKLINE_GATEWAY:-http://127.0.0.1:8080}"
  interval: "${HOOKLINE_IMPORT_INTERVAL:-1h}"
# A second directory of rules, already set in a checkout and in Compose. A file of the same name in rules/ takes precedence.
applicationRules: "${HOOKLINE_APPLICATION_RULES:-}"
destinations:
  # The shipped alerts go here. Without a URL they are off.
  team:
    url: "${HOOKLINE_ALERT_URL:-}"
    template: slack
    secrets: ["${HOOKLINE_ALERT_SECRET:-}"]
    # 'private' also allows http:// and private addresses
    network: "${HOOKLINE_ALERT_NETWORK:-public}"
    timeout: "${HOOKLINE_ALERT_TIMEOUT:-15s}"
  # The weekly digest (delivery-metrics/docs/digest-and-comments.md#the-weekly-digest).
  digest:
    url: "${HOOKLINE_DIGEST_URL:-}"
    template: slack
    network: "${HOOKLINE_ALERT_NETWORK:-public}"
    concurrency: 1
  # The "Live in ..." comments on pull requests and tickets (delivery-metrics/docs/digest-and-comments.md#comments).
  # If a response is lost or is a 5xx, the message is held for an operator, because a retry could post the comment twice.
  github-comments:
    url: "${HOOKLINE_GITHUB_COMMENTS_URL:-}"
    headers: {Authorization: "${HOOKLINE_GITHUB_COMMENTS_AUTH:-}"}
    template: comment
    network: "${HOOKLINE_ALERT_NETWORK:-public}"
    onUnknown: hold
    concurrency: 1
  gitlab-comments:
    url: "${HOOKLINE_GITLAB_COMMENTS_URL:-}"
    headers: {Authorization: "${HOOKLINE_GITLAB_COMMENTS_AUTH:-}"}
    template: comment
    network: "${HOOKLINE_ALERT_NETWORK:-public}"
    onUnknown: hold
    concurrency: 1
  gitea-comments:
    url: "${HOOKLINE_GITEA_COMMENTS_URL:-}"
    headers: {Authorization: "${HOOKLINE_GITEA_COMMENTS_AUTH:-}"}
    template: comment
    network: "${HOOKLINE_ALERT_NETWORK:-public}"
    onUnknown: hold
    concurrency: 1
  jira-comments:
    url: "${HOOKLINE_JIRA_COMMENTS_URL:-}"
    headers: {Authorization: "${HOOKLINE_JIRA_COMMENTS_AUTH:-}"}
    template: jira-comment
    network: "${HOOKLINE_ALERT_NETWORK:-public}"
    onUnknown: hold
    concurrency: 1
