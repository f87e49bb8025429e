# One JobManager and some TaskManagers on loopback. Rendered at every start; edits are lost. What differs
# between the processes comes as -D arguments. Ports that are not named here are chosen by the system.
jobmanager:
  rpc:
    address: 127.0.0.1
    port: {{rpcPort}}
  bind-host: 127.0.0.1
  execution:
    failover-strategy: region
  memory:
    heap:
      size: 256m
    off-heap:
      size: 64m
    jvm-metaspace:
      size: 128m
    jvm-overhead:
      min: 64m
      max: 64m
rest:
  address: 127.0.0.1
  port: {{restPort}}
  bind-address: 127.0.0.1
  bind-port: "{{restPort}}"
web:
  # how long REST responses are cached, in ms
  refresh-interval: 200
  # the default, *, lets any web page in the operator's browser read the responses
  access-control-allow-origin: "http://127.0.0.1:{{restPort}}"
  # the job is stopped by a SIGTERM
  cancel:
    enable: false
  submit:
    enable: false
metrics:
  fetcher:
    # the maximum age of metrics such as source offsets, in ms
    update-interval: 1000
cluster:
  registration:
    # the backoff before a TaskManager reconnects to a restarted JobManager
    error-delay: 500 ms
taskmanager:
  load-balance:
    # Each runs a part of the job, so one that takes over from another has loaded the classes.
    mode: SLOTS
  host: 127.0.0.1
  bind-host: 127.0.0.1
  numberOfTaskSlots: {{slots}}
  cpu:
    cores: {{slots}}.0
  # a TaskManager exits if it cannot register within this time
  registration:
    timeout: 7 d
  memory:
    framework:
      heap:
        size: 64m
      off-heap:
        size: 64m
    task:
      heap:
        size: {{taskHeapMib}}m
      off-heap:
        size: 64m
    managed:
      # RocksDB's limit, of which a small state uses little: docs/install/sizing.md
      size: 512m
    network:
      min: 32m
      max: 32m
    jvm-metaspace:
      size: 128m
    jvm-overhead:
      min: 64m
      max: 64m
parallelism:
  default: {{parallelism}}
heartbeat:
  interval: {{heartbeatIntervalMs}}
  timeout: {{heartbeatTimeoutMs}}
  rpc-failure-threshold: 2
pekko:
  # On an overloaded machine, the default ends the start with a ClassNotFoundException of Scala.
  startup-timeout: 120 s
  ask:
    timeout: 10 s
# unlimited restarts: the job waits for a component that is down
restart-strategy:
  type: exponential-delay
  exponential-delay:
    initial-backoff: 200 ms
    max-backoff: 3 s
    backoff-multiplier: 1.5
    jitter-factor: 0.1
    reset-backoff-threshold: 1 min
state:
  backend:
    type: rocksdb
pipeline:
  # watermarks only decide when state is removed
  auto-watermark-interval: 1 s
execution:
  buffer-timeout:
    # Each checkpoint flushes the buffers, and no row is written before its checkpoint.
    interval: 1 s
  checkpointing:
    # start-jobmanager sets the checkpoint directories at each start
    incremental: true
    # An event waits for half of it on average. Each checkpoint costs an insert for each table with new rows.
    interval: 1500 ms
    min-pause: 500 ms
    # The first checkpoint after a start or a full compaction copies the whole state; this allows 30 GB at 100 MB/s.
    # It must also be above the time that a sink may spend on writing what a checkpoint holds.
    timeout: 300 s
    mode: EXACTLY_ONCE
    # with Flink's default a SIGTERM would delete the checkpoints
    externalized-checkpoint-retention: RETAIN_ON_CANCELLATION
    num-retained: 3
    # One failed checkpoint must not restart the job. But no row is written meanwhile, and a restart replaces the
    # connections that hang.
    tolerable-failed-checkpoints: 2
