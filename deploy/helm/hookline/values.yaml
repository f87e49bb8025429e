# docs/install/kubernetes.md describes the installation. Passwords are not values: they go into Secrets that you create.
# Each `settings` is merged over the file that the chart writes for that process (docs/reference/configuration.md).

image:
  # Required. The images are REPOSITORY/gateway, /job, /worker, /console and /cli.
  repository: ""
  # empty: the chart's appVersion
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# The Secret with the passwords. Each pod gets only the keys that it needs.
secret: hookline

# The Secret with the files of `hookline connect`, such as the key my-company.github.yaml. It need not exist yet.
connections: hookline-connections

kafka:
  # Required. host:port, separated by commas.
  bootstrapServers: ""
  # A prefix for the topics, the consumer group and the Redis keys, such as "staging.". Set it before the first install.
  prefix: ""
  # For SASL and TLS: a Secret with the key kafka.properties. Its keys become files in /etc/hookline.
  secret: ""
  # The topics' max.message.bytes, such as 1MiB. Empty means 28MiB.
  maxRecordSize: ""

clickhouse:
  # Required. The HTTP interface of one server, never a load balancer.
  url: ""
  database: hookline
  # an existing user who may create tables and users
  migrationUser: hookline_migration
  # for replicated tables: the name of a cluster with one shard
  cluster: ""
  # Derived and typed tables, by file name: --set-file 'clickhouse.tables.payments\.sql=payments.sql'
  tables: {}

redis:
  # Required. redis://host:port, or rediss:// with TLS.
  url: ""
  user: ""

# PostgreSQL. Without it there are no alerts, and deliveries get 503 while Kafka is down.
outbox:
  # postgresql://host:port/database
  url: ""
  user: hookline

# Holds the job's checkpoints, and the blocks that ClickHouse rejects.
s3:
  # Required. s3://bucket/prefix, for this release alone.
  path: ""
  # for an S3-compatible store such as http://minio:9000, which is then used with path-style access
  endpoint: ""

# docs/operate/backup.md
backup:
  # Required. An http(s) URL of S3 outside s3.path, or a folder of the ClickHouse server.
  # Or `none`, if you back up ClickHouse yourself. Kafka is no backup, because the worker deletes old events from it.
  to: ""
  # 1d unless `to` is none; "" turns the worker's backups off
  # interval: 1d

gateway:
  # set to null if your own autoscaler manages the number
  replicas: 2
  # The Secret with the webhook secrets. "${file:KEY}" refers to one of its keys.
  secret: hookline-webhooks
  # Required. As in the gateway's file: {my-company: {secrets: {github: ["${file:my-company-github}"]}}}
  organisations: {}
  settings: {}
  service:
    type: ClusterIP
    annotations: {}
  # null keeps the image's default of 512. If you raise it, raise the memory in `resources` too.
  heapMiB: null
  resources:
    requests: {cpu: 500m, memory: 1Gi}
    limits: {memory: 1Gi}

job:
  # The Secret with the key flink.p12, which every port of Flink asks for (docs/install/kubernetes.md#flinks-key).
  secret: hookline-flink
  parallelism: 2
  # Quote "on" and "off", or Helm reads them as booleans: {windows: {hourlyActivity: "off"}}
  settings: {}
  # Flink options, which override those of the image (deploy/docker/flink/config.yaml).
  flink:
    # Each checkpoint writes to S3 and to a ConfigMap. Events become visible when it completes.
    execution.checkpointing.interval: 5 s
  # annotations for both of the job's service accounts, such as a role that gives access to S3
  serviceAccountAnnotations: {}
  jobManager:
    # A second JobManager, on another node if there is one. It takes over when the leader's node fails.
    standby: false
    resources:
      requests: {cpu: 250m, memory: 1Gi}
      limits: {memory: 1Gi}
  taskManager:
    slots: 2
    # Extra TaskManagers, in addition to parallelism / slots. With a spare, a failover does not wait for a new pod.
    spares: 0
    # Two slots need this much for payloads of 25 MiB.
    heapMiB: 1024
    # RocksDB's memory
    managedMiB: 512
    # A pod needs heapMiB + managedMiB + about 800 MiB.
    resources:
      requests: {cpu: "1", memory: 2400Mi}
      limits: {memory: 2400Mi}

worker:
  # A Secret with tokens and URLs. "${file:KEY}" in `settings` and `apis` refers to one of its keys.
  # Its keys must differ from those of gateway.secret, because the cli pod mounts both in one directory.
  secret: ""
  # The shipped alerts go to the destination `team`: {destinations: {team: {url: "${file:slack-url}"}}}
  # delivery-metrics/docs/digest-and-comments.md describes the destinations `digest`, `github-comments`, `gitlab-comments`, `gitea-comments` and `jira-comments`.
  settings: {}
  # For the commands reconcile and import, as in conf/apis.yaml: {org: my-company, github: {token: "${file:github-token}"}}
  # The worker itself imports and reconciles only what is in the `connections` Secret.
  apis: {}
  # An existing PersistentVolumeClaim for the journals of the imports. Without it, each new pod reads the whole history again.
  journalsClaim: ""
  # Rules in place of the shipped ones, by file name: --set-file 'worker.rules.mine\.sql=mine.sql'
  rules: {}
  # null keeps the image's default of 1024. A very large repository needs more, and then more memory in `resources` too.
  heapMiB: null
  resources:
    requests: {cpu: 500m, memory: 1400Mi}
    limits: {memory: 1400Mi}

console:
  # Behind an Ingress: {allowedHosts: [hookline.example.org]}
  settings: {}
  # further containers of the pod, such as the proxy for sign-on (docs/install/sign-on.md). The Service gets their `ports`.
  sidecars: []
  # The heap has 256 MiB.
  resources:
    requests: {cpu: 100m, memory: 480Mi}
    limits: {memory: 480Mi}

# An idle pod for `kubectl exec … -- hookline audit`. It has the passwords of all ClickHouse users.
cli:
  enabled: true
  # An existing PersistentVolumeClaim for the erasures and deletions. Without it `hookline erase` and `delete` refuse to run.
  erasuresClaim: ""
  # These also apply to the migration hook. The heap grows up to 3 GiB when an audit computes the facts of a large scope.
  resources:
    requests: {cpu: 50m, memory: 256Mi}
    limits: {memory: 3584Mi}

# Lets other pods than those of this release reach only the gateway, the worker and the console.
networkPolicy:
  enabled: true

# For every pod.
env: []
volumes: []
volumeMounts: []
podAnnotations: {}
nodeSelector: {}
tolerations: []
