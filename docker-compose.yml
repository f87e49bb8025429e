# Hookline on one machine that has only Docker:
#
#   deploy/docker/make-passwords
#   docker compose up -d
#   docker compose run --rm hookline status
#
# The web page is at http://127.0.0.1:8083, and its password is HOOKLINE_CONSOLE_PASSWORD in .env.
# docs/install/compose.md describes the rest.

x-logging: &logging
  driver: json-file
  options: {max-size: 20m, max-file: "3"}

x-health: &health
  interval: 10s
  timeout: 5s
  retries: 6
  start_period: 8m

# GET of a port and a path. Not every image has curl.
x-http: &http 'exec 3<>/dev/tcp/127.0.0.1/$$1 && printf "GET $$2 HTTP/1.0\r\nHost: 127.0.0.1:$$1\r\n\r\n" >&3 && read -r _ status _ <&3 && [ "$$status" = 200 ]'

# Containers of ours run without root's rights. Their images are only built here: no registry has them.
x-ours: &ours
  pull_policy: never
  restart: unless-stopped
  logging: *logging
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

# ClickHouse's user, so that the worker and the commands can sync and remove its backups. The gateway shares the
# connections with them.
x-user: &user "101:101"

x-after-setup: &after-setup {setup: {condition: service_completed_successfully}}

x-job: &job
  <<: *ours
  build: {context: ., dockerfile: deploy/docker/Dockerfile, target: job}
  environment: &job-environment
    HOOKLINE_CREDENTIALS: /var/lib/hookline/credentials
    HOOKLINE_KAFKA: "${HOOKLINE_KAFKA:-kafka:9092}"
    HOOKLINE_KAFKA_PREFIX: "${HOOKLINE_KAFKA_PREFIX:-}"
    HOOKLINE_KAFKA_PROPERTIES: /var/lib/hookline/credentials/kafka-client.properties
    HOOKLINE_KAFKA_MAX_RECORD_SIZE: "${HOOKLINE_KAFKA_MAX_RECORD_SIZE:-28MiB}"
    HOOKLINE_CLICKHOUSE: "${HOOKLINE_CLICKHOUSE:-http://clickhouse:8123}"
    HOOKLINE_JOB_PASSWORD: "${HOOKLINE_JOB_PASSWORD:-}"
    HOOKLINE_HOURLY_ACTIVITY: "${HOOKLINE_HOURLY_ACTIVITY:-}"
    HOOKLINE_REJECTED_BLOCKS_DIR: /var/lib/hookline/flink/rejected-blocks
    HOOKLINE_RESTORE_FROM: "${HOOKLINE_RESTORE_FROM:-}"
  volumes:
    - credentials:/var/lib/hookline/credentials:ro
    - ./conf/job.yaml:/etc/hookline/job.yaml:ro
    - "${HOOKLINE_KAFKA_PROPERTIES:-/dev/null}:/etc/hookline/kafka.properties:ro"
    # the job's checkpoints and savepoints
    - flink-state:/var/lib/hookline/flink

x-command: &command
  <<: *ours
  image: hookline/cli:local
  build: {context: ., dockerfile: deploy/docker/Dockerfile, target: cli}
  user: *user
  mem_limit: 3584m  # heap 3g
  environment: &command-environment
    HOOKLINE_CREDENTIALS: /var/lib/hookline/credentials
    HOOKLINE_GATEWAY: http://gateway:8080
    HOOKLINE_ADMIN: http://gateway:8081
    HOOKLINE_FLINK: https://jobmanager:8081
    HOOKLINE_WORKER: http://worker:8084
    HOOKLINE_CONSOLE_PORT: "${HOOKLINE_CONSOLE_PORT:-}"
    HOOKLINE_KAFKA: "${HOOKLINE_KAFKA:-kafka:9092}"
    HOOKLINE_KAFKA_PREFIX: "${HOOKLINE_KAFKA_PREFIX:-}"
    HOOKLINE_KAFKA_PROPERTIES: /var/lib/hookline/credentials/kafka-client.properties
    HOOKLINE_KAFKA_MAX_RECORD_SIZE: "${HOOKLINE_KAFKA_MAX_RECORD_SIZE:-28MiB}"
    HOOKLINE_CLICKHOUSE: "${HOOKLINE_CLICKHOUSE:-http://clickhouse:8123}"
    HOOKLINE_ANALYST_PASSWORD: "${HOOKLINE_ANALYST_PASSWORD:?run deploy/docker/make-passwords}"
    HOOKLINE_AUDITOR_PASSWORD: "${HOOKLINE_AUDITOR_PASSWORD:?run deploy/docker/make-passwords}"
    HOOKLINE_WRITER_PASSWORD: "${HOOKLINE_WRITER_PASSWORD:?run deploy/docker/make-passwords}"
    HOOKLINE_JOB_PASSWORD: "${HOOKLINE_JOB_PASSWORD:?run deploy/docker/make-passwords}"
    HOOKLINE_BUILDER_PASSWORD: "${HOOKLINE_BUILDER_PASSWORD:-}"
    HOOKLINE_MIGRATION_USER: "${HOOKLINE_MIGRATION_USER:-}"
    HOOKLINE_CLICKHOUSE_CLUSTER: "${HOOKLINE_CLICKHOUSE_CLUSTER:-}"
    HOOKLINE_MIGRATION_PASSWORD: "${HOOKLINE_MIGRATION_PASSWORD:-}"
    HOOKLINE_OUTBOX: "${HOOKLINE_OUTBOX:-}"
    HOOKLINE_OUTBOX_PASSWORD: "${HOOKLINE_OUTBOX_PASSWORD:-}"
    HOOKLINE_ORG: "${HOOKLINE_ORG:-}"
    HOOKLINE_GITHUB_URL: "${HOOKLINE_GITHUB_URL:-}"
    HOOKLINE_GITHUB_OWNER: "${HOOKLINE_GITHUB_OWNER:-}"
    HOOKLINE_GITHUB_TOKEN: "${HOOKLINE_GITHUB_TOKEN:-}"
    HOOKLINE_GITHUB_APP_ID: "${HOOKLINE_GITHUB_APP_ID:-}"
    HOOKLINE_GITHUB_APP_KEY: "${HOOKLINE_GITHUB_APP_KEY:-}"
    HOOKLINE_GITLAB_URL: "${HOOKLINE_GITLAB_URL:-}"
    HOOKLINE_GITLAB_GROUP: "${HOOKLINE_GITLAB_GROUP:-}"
    HOOKLINE_GITLAB_TOKEN: "${HOOKLINE_GITLAB_TOKEN:-}"
    HOOKLINE_JIRA_URL: "${HOOKLINE_JIRA_URL:-}"
    HOOKLINE_JIRA_USER: "${HOOKLINE_JIRA_USER:-}"
    HOOKLINE_JIRA_TOKEN: "${HOOKLINE_JIRA_TOKEN:-}"
    HOOKLINE_BACKUP_TO: "${HOOKLINE_BACKUP_TO:-/var/lib/clickhouse/user_files/backups}"
    HOOKLINE_BACKUP_ACCESS_KEY_ID: "${HOOKLINE_BACKUP_ACCESS_KEY_ID:-}"
    HOOKLINE_BACKUP_SECRET_ACCESS_KEY: "${HOOKLINE_BACKUP_SECRET_ACCESS_KEY:-}"
    HOOKLINE_ERASURE_DIR: /var/lib/hookline/erasures
    HOOKLINE_CONNECTIONS: /var/lib/hookline/connections
    HOOKLINE_APPLICATION_RULES: /etc/hookline/application-rules
    HOOKLINE_GATEWAY_CONFIG: /etc/hookline/gateway.yaml
    HOOKLINE_HASH_KEY: "${HOOKLINE_HASH_KEY:-}"
    HOOKLINE_GITHUB_SECRET: "${HOOKLINE_GITHUB_SECRET:-}"
    HOOKLINE_JIRA_SECRET: "${HOOKLINE_JIRA_SECRET:-}"
    HOOKLINE_GIT_SECRET: "${HOOKLINE_GIT_SECRET:-}"
  volumes:
    - "${HOOKLINE_GATEWAY_CONFIG:-./conf/demo.yaml}:/etc/hookline/gateway.yaml:ro"
    - ./conf/worker.yaml:/opt/hookline/conf/worker.yaml:ro
    - ./conf/rules:/opt/hookline/conf/rules:ro
    - ./delivery-metrics/conf/rules:/etc/hookline/application-rules:ro
    - ./conf/tables:/etc/hookline/tables:ro
    - ./conf/demo-tables:/opt/hookline/conf/demo-tables:ro
    - connections:/var/lib/hookline/connections
    - erasures:/var/lib/hookline/erasures
    - credentials:/var/lib/hookline/credentials:ro
    - clickhouse-backups:/var/lib/clickhouse/user_files
    - "${HOOKLINE_KAFKA_PROPERTIES:-/dev/null}:/etc/hookline/kafka.properties:ro"

services:
  # Generates the missing credentials, replaces the demo's public secrets and sets the volumes' owner, then ends.
  setup:
    <<: *ours
    image: hookline/setup:local
    build: {context: ., dockerfile: deploy/docker/Dockerfile, target: setup}
    command: [*user]
    restart: on-failure
    cap_add: [CHOWN, DAC_OVERRIDE, FOWNER]
    network_mode: none
    mem_limit: 256m
    environment:
      HOOKLINE_HASH_KEY: "${HOOKLINE_HASH_KEY:-}"
      HOOKLINE_KAFKA: "${HOOKLINE_KAFKA:-}"
      HOOKLINE_CLICKHOUSE: "${HOOKLINE_CLICKHOUSE:-}"
    volumes:
      - credentials:/var/lib/hookline/credentials
      - connections:/var/lib/hookline/connections
      - erasures:/var/lib/hookline/erasures
      - clickhouse-backups:/var/lib/hookline/user_files

  gateway:
    <<: *ours
    image: hookline/gateway:local
    build: {context: ., dockerfile: deploy/docker/Dockerfile, target: gateway}
    user: *user
    depends_on: *after-setup
    mem_limit: 1g  # heap 512m
    healthcheck:
      <<: *health
      test: [CMD, bash, -c, *http, health, "8081", /readyz]
    # in-flight requests have up to 19 s
    stop_grace_period: 30s
    environment: &gateway-environment
      HOOKLINE_LISTEN_HOST: 0.0.0.0
      HOOKLINE_HASH_KEY: "${HOOKLINE_HASH_KEY:-}"
      HOOKLINE_CREDENTIALS: /var/lib/hookline/credentials
      HOOKLINE_CONNECTIONS: /var/lib/hookline/connections
      HOOKLINE_KAFKA: "${HOOKLINE_KAFKA:-kafka:9092}"
      HOOKLINE_KAFKA_PREFIX: "${HOOKLINE_KAFKA_PREFIX:-}"
      HOOKLINE_KAFKA_PROPERTIES: /var/lib/hookline/credentials/kafka-client.properties
      HOOKLINE_KAFKA_MAX_RECORD_SIZE: "${HOOKLINE_KAFKA_MAX_RECORD_SIZE:-28MiB}"
      HOOKLINE_DURABILITY: "${HOOKLINE_DURABILITY:-}"
      HOOKLINE_OUTBOX: "${HOOKLINE_OUTBOX:-}"
      HOOKLINE_OUTBOX_PASSWORD: "${HOOKLINE_OUTBOX_PASSWORD:-}"
      HOOKLINE_REDIS: "${HOOKLINE_REDIS:-redis://redis:6379}"
      HOOKLINE_REDIS_USER: "${HOOKLINE_REDIS_USER:-}"
      HOOKLINE_REDIS_PASSWORD: "${HOOKLINE_REDIS_PASSWORD:-}"
      HOOKLINE_GITHUB_SECRET: "${HOOKLINE_GITHUB_SECRET:-}"
      HOOKLINE_JIRA_SECRET: "${HOOKLINE_JIRA_SECRET:-}"
      HOOKLINE_GIT_SECRET: "${HOOKLINE_GIT_SECRET:-}"
    volumes:
      - connections:/var/lib/hookline/connections:ro
      - credentials:/var/lib/hookline/credentials:ro
      - "${HOOKLINE_GATEWAY_CONFIG:-./conf/demo.yaml}:/etc/hookline/gateway.yaml:ro"
      - "${HOOKLINE_KAFKA_PROPERTIES:-/dev/null}:/etc/hookline/kafka.properties:ro"
    ports:
      - "127.0.0.1:${HOOKLINE_GATEWAY_PORT:-8080}:8080"
      - "127.0.0.1:${HOOKLINE_ADMIN_PORT:-8081}:8081"

  console:
    <<: *ours
    image: hookline/console:local
    build: {context: ., dockerfile: deploy/docker/Dockerfile, target: console}
    depends_on: *after-setup
    mem_limit: 512m  # heap 256m
    healthcheck:
      <<: *health
      test: [CMD, bash, -c, *http, health, "8083", /readyz]
    environment: &console-environment
      HOOKLINE_CONSOLE_HOST: 0.0.0.0
      HOOKLINE_CONSOLE_PUBLISHED_ON: "${HOOKLINE_CONSOLE_HOST:-127.0.0.1}"
      HOOKLINE_CREDENTIALS: /var/lib/hookline/credentials
      HOOKLINE_CONSOLE_NAME: "${HOOKLINE_CONSOLE_NAME:-}"
      HOOKLINE_CONSOLE_PASSWORD: "${HOOKLINE_CONSOLE_PASSWORD:?run deploy/docker/make-passwords}"
      HOOKLINE_READ_TOKEN: "${HOOKLINE_READ_TOKEN:?run deploy/docker/make-passwords}"
      HOOKLINE_METRICS_TOKEN: "${HOOKLINE_METRICS_TOKEN:?run deploy/docker/make-passwords}"
      HOOKLINE_WORKER: http://worker:8084
      HOOKLINE_PEOPLE: "${HOOKLINE_PEOPLE:-}"
      HOOKLINE_SQL_EDITOR: "${HOOKLINE_SQL_EDITOR:-}"
      HOOKLINE_ADMIN: http://gateway:8081
      HOOKLINE_FLINK: https://jobmanager:8081
      HOOKLINE_CLICKHOUSE: "${HOOKLINE_CLICKHOUSE:-http://clickhouse:8123}"
      HOOKLINE_ANALYST_PASSWORD: "${HOOKLINE_ANALYST_PASSWORD:-}"
      HOOKLINE_AUDITOR_PASSWORD: "${HOOKLINE_AUDITOR_PASSWORD:-}"
    volumes:
      - ./conf/console.yaml:/etc/hookline/console.yaml:ro
      - credentials:/var/lib/hookline/credentials:ro
    ports:
      - "${HOOKLINE_CONSOLE_HOST:-127.0.0.1}:${HOOKLINE_CONSOLE_PORT:-8083}:8083"

  # One only: a second one would start the same job.
  jobmanager:
    <<: *job
    # Two names for one image: Docker fails if two services build the same name side by side.
    image: hookline/jobmanager:local
    command: [jobmanager]
    mem_limit: 768m  # heap 256m, metaspace 128m
    healthcheck:
      <<: *health
      # A request would need the client certificate.
      test: [CMD, bash, -c, ": </dev/tcp/127.0.0.1/8081"]
    # A materialized view that is created after the job's first inserts would lack them.
    depends_on: {migrations: {condition: service_completed_successfully}}

  # Both run the job, and one is enough.
  taskmanager:
    <<: *job
    image: hookline/taskmanager:local
    command: [taskmanager]
    mem_limit: 2300m  # heap up to 1g, direct 160m, RocksDB 512m, metaspace 128m
    # A TaskManager has no fixed port. It is healthy while it has an open connection to port 6123, the JobManager's.
    healthcheck:
      <<: *health
      test: [CMD, grep, -qs, ":17EB 01 ", /proc/net/tcp, /proc/net/tcp6]
    depends_on: *after-setup
    scale: 2

  # The commands: docker compose run --rm hookline audit
  hookline:
    <<: *command
    profiles: [commands]
    restart: "no"

  # Simulated webhooks: docker compose run --rm simulator demo
  simulator:
    <<: *command
    image: hookline/simulator:local
    build: {context: ., dockerfile: deploy/docker/Dockerfile, target: simulator}
    profiles: [commands]
    restart: "no"

  # Runs the background tasks, such as audits, typed tables and reconciliation. Alerts need HOOKLINE_OUTBOX.
  worker:
    <<: *ours
    image: hookline/worker:local
    build: {context: ., dockerfile: deploy/docker/Dockerfile, target: worker}
    user: *user
    mem_limit: "${HOOKLINE_WORKER_MEMORY:-1536m}"  # the heap and 512m
    healthcheck:
      <<: *health
      test: [CMD, bash, -c, *http, health, "8084", /livez]
    depends_on: {migrations: {condition: service_completed_successfully}}
    # in-flight requests have 15 s
    stop_grace_period: 30s
    environment: &worker-environment
      _JAVA_OPTIONS: "-Xmx${HOOKLINE_WORKER_HEAP:-1g}"
      HOOKLINE_WORKER_HOST: 0.0.0.0
      HOOKLINE_CREDENTIALS: /var/lib/hookline/credentials
      HOOKLINE_GATEWAY: http://gateway:8080
      HOOKLINE_ADMIN: http://gateway:8081
      HOOKLINE_CONNECTIONS: /var/lib/hookline/connections
      HOOKLINE_IMPORT_INTERVAL: "${HOOKLINE_IMPORT_INTERVAL:-}"
      HOOKLINE_EVENT_RETENTION: "${HOOKLINE_EVENT_RETENTION:-}"
      HOOKLINE_PAYLOAD_RETENTION: "${HOOKLINE_PAYLOAD_RETENTION:-}"
      HOOKLINE_ERASURE_DIR: /var/lib/hookline/erasures
      HOOKLINE_OUTBOX: "${HOOKLINE_OUTBOX:-}"
      HOOKLINE_OUTBOX_PASSWORD: "${HOOKLINE_OUTBOX_PASSWORD:-}"
      HOOKLINE_KAFKA: "${HOOKLINE_KAFKA:-kafka:9092}"
      HOOKLINE_KAFKA_PREFIX: "${HOOKLINE_KAFKA_PREFIX:-}"
      HOOKLINE_KAFKA_PROPERTIES: /var/lib/hookline/credentials/kafka-client.properties
      HOOKLINE_KAFKA_MAX_RECORD_SIZE: "${HOOKLINE_KAFKA_MAX_RECORD_SIZE:-28MiB}"
      HOOKLINE_FLINK: https://jobmanager:8081
      HOOKLINE_CLICKHOUSE: "${HOOKLINE_CLICKHOUSE:-http://clickhouse:8123}"
      HOOKLINE_ANALYST_PASSWORD: "${HOOKLINE_ANALYST_PASSWORD:-}"
      HOOKLINE_AUDITOR_PASSWORD: "${HOOKLINE_AUDITOR_PASSWORD:-}"
      HOOKLINE_WRITER_PASSWORD: "${HOOKLINE_WRITER_PASSWORD:-}"
      HOOKLINE_BACKUP_TO: "${HOOKLINE_BACKUP_TO:-/var/lib/clickhouse/user_files/backups}"
      HOOKLINE_BACKUP_ACCESS_KEY_ID: "${HOOKLINE_BACKUP_ACCESS_KEY_ID:-}"
      HOOKLINE_BACKUP_SECRET_ACCESS_KEY: "${HOOKLINE_BACKUP_SECRET_ACCESS_KEY:-}"
      HOOKLINE_BACKUP_INTERVAL: "${HOOKLINE_BACKUP_INTERVAL-1d}"
      HOOKLINE_BACKUP_KEEP: "${HOOKLINE_BACKUP_KEEP:-}"
      HOOKLINE_ALERT_URL: "${HOOKLINE_ALERT_URL:-}"
      HOOKLINE_ALERT_SECRET: "${HOOKLINE_ALERT_SECRET:-}"
      HOOKLINE_ALERT_NETWORK: "${HOOKLINE_ALERT_NETWORK:-}"
      HOOKLINE_DIGEST_URL: "${HOOKLINE_DIGEST_URL:-}"
      HOOKLINE_GITHUB_COMMENTS_URL: "${HOOKLINE_GITHUB_COMMENTS_URL:-}"
      HOOKLINE_GITHUB_COMMENTS_AUTH: "${HOOKLINE_GITHUB_COMMENTS_AUTH:-}"
      HOOKLINE_GITLAB_COMMENTS_URL: "${HOOKLINE_GITLAB_COMMENTS_URL:-}"
      HOOKLINE_GITLAB_COMMENTS_AUTH: "${HOOKLINE_GITLAB_COMMENTS_AUTH:-}"
      HOOKLINE_GITEA_COMMENTS_URL: "${HOOKLINE_GITEA_COMMENTS_URL:-}"
      HOOKLINE_GITEA_COMMENTS_AUTH: "${HOOKLINE_GITEA_COMMENTS_AUTH:-}"
      HOOKLINE_JIRA_COMMENTS_URL: "${HOOKLINE_JIRA_COMMENTS_URL:-}"
      HOOKLINE_JIRA_COMMENTS_AUTH: "${HOOKLINE_JIRA_COMMENTS_AUTH:-}"
      # the organisation that reconcile.repositories applies to
      HOOKLINE_ORG: "${HOOKLINE_ORG:-}"
      HOOKLINE_APPLICATION_RULES: /etc/hookline/application-rules
    volumes:
      - ./conf/worker.yaml:/etc/hookline/worker.yaml:ro
      - ./conf/apis.yaml:/etc/hookline/apis.yaml:ro
      - ./conf/rules:/etc/hookline/rules:ro
      - ./delivery-metrics/conf/rules:/etc/hookline/application-rules:ro
      # writable for the journals of the imports
      - connections:/var/lib/hookline/connections
      - erasures:/var/lib/hookline/erasures
      - credentials:/var/lib/hookline/credentials:ro
      - clickhouse-backups:/var/lib/clickhouse/user_files
      - "${HOOKLINE_KAFKA_PROPERTIES:-/dev/null}:/etc/hookline/kafka.properties:ro"
    ports:
      - "127.0.0.1:${HOOKLINE_WORKER_PORT:-8084}:8084"

  # Checks the files of all processes, creates tables and topics at every start, then ends.
  migrations:
    <<: *command
    command: [migrate, --wait, "180", --settings, /etc/hookline, --ignore-table-errors]
    depends_on: *after-setup
    restart: on-failure
    environment:
      <<: [*command-environment, *gateway-environment, *console-environment, *worker-environment, *job-environment]
      _JAVA_OPTIONS: -Xmx3g
      # These no longer exist. If .env still sets one, migrate names its replacement.
      HOOKLINE_IMPORT_SECRET:
      HOOKLINE_RECONCILE_GITLAB_SECRET:
    volumes:
      - "${HOOKLINE_GATEWAY_CONFIG:-./conf/demo.yaml}:/etc/hookline/gateway.yaml:ro"
      - ./conf/console.yaml:/etc/hookline/console.yaml:ro
      - ./conf/job.yaml:/etc/hookline/job.yaml:ro
      - ./conf/worker.yaml:/etc/hookline/worker.yaml:ro
      - ./conf/apis.yaml:/etc/hookline/apis.yaml:ro
      - ./conf/rules:/etc/hookline/rules:ro
      - ./delivery-metrics/conf/rules:/etc/hookline/application-rules:ro
      - ./conf/tables:/etc/hookline/tables:ro
      - connections:/var/lib/hookline/connections:ro
      - erasures:/var/lib/hookline/erasures
      - credentials:/var/lib/hookline/credentials:ro
      - clickhouse-backups:/var/lib/clickhouse/user_files
      - "${HOOKLINE_KAFKA_PROPERTIES:-/dev/null}:/etc/hookline/kafka.properties:ro"

  postgres:
    image: postgres:15.14-bookworm
    profiles: [outbox]
    user: postgres
    mem_limit: 512m
    healthcheck:
      <<: *health
      test: [CMD, pg_isready, --host, 127.0.0.1, --username, hookline]
    restart: unless-stopped
    logging: *logging
    environment:
      POSTGRES_USER: hookline
      POSTGRES_PASSWORD: "${HOOKLINE_OUTBOX_PASSWORD:?run deploy/docker/make-passwords}"
    volumes:
      - postgres-data:/var/lib/postgresql/data
    ports:
      - "127.0.0.1:${HOOKLINE_POSTGRES_PORT:-5432}:5432"

  kafka:
    image: apache/kafka:4.4.0
    depends_on: *after-setup
    # Sets the password, and waits while the disk is full, because a start could then lose all topics.
    command: [bash, /usr/local/bin/start-kafka, /etc/kafka/docker/run]
    mem_limit: 1g  # heap 256m; the rest is mostly page cache
    healthcheck:
      <<: *health
      test: [CMD, bash, -c, ": </dev/tcp/127.0.0.1/9092"]
    restart: unless-stopped
    stop_grace_period: 60s
    logging: *logging
    environment:
      HOOKLINE_CREDENTIALS: /var/lib/hookline/credentials
      CLUSTER_ID: aG9va2xpbmUtY29tcG9zZQ
      KAFKA_HEAP_OPTS: "-Xms256m -Xmx256m -Djdk.nio.maxCachedBufferSize=1048576"
      # Any other value than the image's default, which opens a JMX port. An empty one counts as unset.
      KAFKA_JMX_OPTS: -Dhookline.jmx=off
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_NODE_ID: "1"
      KAFKA_CONTROLLER_QUORUM_VOTERS: "1@127.0.0.1:9093"
      # one address for the containers, one for deploy/docker/host-ports.yml
      KAFKA_LISTENERS: "INSIDE://:9092,OUTSIDE://:9094,CONTROLLER://127.0.0.1:9093"
      KAFKA_ADVERTISED_LISTENERS: "INSIDE://kafka:9092,OUTSIDE://127.0.0.1:${HOOKLINE_KAFKA_PORT:-9092}"
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: "CONTROLLER:PLAINTEXT,INSIDE:SASL_PLAINTEXT,OUTSIDE:SASL_PLAINTEXT"
      KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
      KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL: PLAIN
      KAFKA_INTER_BROKER_LISTENER_NAME: INSIDE
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LOG_DIRS: /var/lib/kafka/data
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"
      # a body of 25 MiB with its headers
      KAFKA_MESSAGE_MAX_BYTES: "31457280"
      KAFKA_REPLICA_FETCH_MAX_BYTES: "31457280"
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: "1"
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: "1"
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: "1"
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: "1"
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR: "1"
      # a killed broker is back in 6 s instead of 14 s
      KAFKA_BROKER_SESSION_TIMEOUT_MS: "2000"
      KAFKA_BROKER_HEARTBEAT_INTERVAL_MS: "500"
      # If the events topic has a retention of its own, migrate must lift it before the broker applies it.
      KAFKA_LOG_INITIAL_TASK_DELAY_MS: "3600000"
    volumes:
      - kafka-data:/var/lib/kafka/data
      - credentials:/var/lib/hookline/credentials:ro
      - ./deploy/docker/start-kafka:/usr/local/bin/start-kafka:ro

  # In memory only: what is lost with it is saved work. When full, it evicts the oldest claims.
  redis:
    image: redis:8.2.11
    mem_limit: 256m  # maxmemory 128m
    healthcheck:
      <<: *health
      test: [CMD, bash, -c, ": </dev/tcp/127.0.0.1/6379"]
    command: [redis-server, --save, "", --maxmemory, 128mb, --maxmemory-policy, volatile-lru,
              --requirepass, "${HOOKLINE_REDIS_PASSWORD:?run deploy/docker/make-passwords}"]
    restart: unless-stopped
    logging: *logging

  clickhouse:
    image: clickhouse/clickhouse-server:26.8.49.6
    mem_limit: 6g  # one query of the analyst may take 4 GB
    healthcheck:
      <<: *health
      test: [CMD, bash, -c, *http, health, "8123", /ping]
    restart: unless-stopped
    stop_grace_period: 60s
    logging: *logging
    environment:
      TZ: UTC
      # runs the migrations, which create the other users
      CLICKHOUSE_USER: "${HOOKLINE_MIGRATION_USER:-hookline_migration}"
      CLICKHOUSE_PASSWORD: "${HOOKLINE_MIGRATION_PASSWORD:?run deploy/docker/make-passwords}"
      CLICKHOUSE_DEFAULT_ACCESS_MANAGEMENT: "1"
    volumes:
      - clickhouse-data:/var/lib/clickhouse
      - clickhouse-backups:/var/lib/clickhouse/user_files
      - ./deploy/docker/clickhouse-backups.xml:/etc/clickhouse-server/config.d/backups.xml:ro
      - ./deploy/docker/clickhouse-crash-reports.xml:/etc/clickhouse-server/config.d/crash-reports.xml:ro
      - ./deploy/docker/clickhouse-drop.xml:/etc/clickhouse-server/config.d/drop.xml:ro
      - ./deploy/docker/clickhouse-engines.xml:/etc/clickhouse-server/config.d/engines.xml:ro
      - ./deploy/docker/clickhouse-logs.xml:/etc/clickhouse-server/config.d/logs.xml:ro
      - ./deploy/docker/clickhouse-ports.xml:/etc/clickhouse-server/config.d/ports.xml:ro
      - ./deploy/docker/clickhouse-sync.xml:/etc/clickhouse-server/config.d/sync.xml:ro
    ports:
      - "127.0.0.1:${HOOKLINE_CLICKHOUSE_PORT:-8123}:8123"

volumes:
  kafka-data:
  clickhouse-data:
  clickhouse-backups:
  postgres-data:
  credentials:
  connections:
  erasures:
  flink-state:
