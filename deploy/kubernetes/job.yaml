# The operator starts the image by Flink's /docker-entrypoint.sh. The image's start-flink and config.yaml are not used.
apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: hookline-job}
spec:
  image: hookline/job
  flinkVersion: v2_2
  mode: native
  serviceAccount: hookline-job
  # Raise it to restart the job with a savepoint, for example after a change of the Secret.
  restartNonce: 1
  job:
    jarURI: local:///opt/flink/usrlib/flink-jobs.jar
    entryClass: dev.hookline.jobs.WebhookAnalyticsMain
    args: [--config, /etc/hookline/job.yaml]
    parallelism: 2
    state: running
    upgradeMode: savepoint
    allowNonRestoredState: false
  flinkConfiguration:
    high-availability.type: kubernetes
    high-availability.storageDir: file:///var/lib/hookline/flink/ha
    execution.checkpointing.dir: file:///var/lib/hookline/flink/checkpoints
    execution.checkpointing.savepoint-dir: file:///var/lib/hookline/flink/savepoints

    # An older state would write blocks again under other tokens. So Flink restarts the job, without a limit of
    # attempts. The operator neither rolls back nor resubmits it, whatever its own defaults are.
    restart-strategy.type: exponential-delay
    restart-strategy.exponential-delay.initial-backoff: 200 ms
    restart-strategy.exponential-delay.max-backoff: 3 s
    kubernetes.operator.deployment.rollback.enabled: "false"
    kubernetes.operator.job.restart.failed: "false"
    kubernetes.operator.cluster.health-check.enabled: "false"
    # A failing job cannot take a savepoint. Its upgrade continues from the newest checkpoint.
    kubernetes.operator.job.upgrade.last-state-fallback.enabled: "true"

    # as in the local stack
    state.backend.type: rocksdb
    execution.checkpointing.incremental: "true"
    execution.checkpointing.interval: 1 s
    execution.checkpointing.min-pause: 500 ms
    execution.checkpointing.timeout: 120 s
    execution.checkpointing.mode: EXACTLY_ONCE
    execution.checkpointing.externalized-checkpoint-retention: RETAIN_ON_CANCELLATION
    execution.checkpointing.num-retained: "3"
    execution.checkpointing.tolerable-failed-checkpoints: "100"
    taskmanager.numberOfTaskSlots: "2"
    taskmanager.memory.task.off-heap.size: 64m
    web.submit.enable: "false"
    web.cancel.enable: "false"
    env.java.opts.all: -XX:+ExitOnOutOfMemoryError -Djdk.nio.maxCachedBufferSize=1048576 @/opt/hookline/flink/add-opens.txt
  podTemplate:
    spec:
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        # the image's group flink
        fsGroup: 9999
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: flink-main-container
          envFrom: [{configMapRef: {name: hookline-addresses}}]
          env:
            - name: HOOKLINE_JOB_PASSWORD
              valueFrom: {secretKeyRef: {name: hookline, key: job-password}}
          # The root is writable: Flink's scripts write logs and link plugins below /opt/flink.
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: settings, mountPath: /etc/hookline}
            - {name: tmp, mountPath: /tmp}
            - {name: state, mountPath: /var/lib/hookline/flink}
      volumes:
        - name: settings
          projected:
            sources:
              - configMap: {name: hookline-job}
              - secret: {name: hookline, items: [{key: kafka.properties, path: kafka.properties}]}
        - {name: tmp, emptyDir: {}}
        - {name: state, persistentVolumeClaim: {claimName: hookline-job-state}}
  jobManager:
    resource: {cpu: 1, memory: 1024m}
    podTemplate:
      spec:
        # Creates tables and topics after the old job has stopped and before the new one starts.
        # A materialized view that is created during an insert would miss that insert.
        initContainers:
          - name: migrate
            image: hookline/cli
            args: [migrate, --wait, "180"]
            envFrom: [{configMapRef: {name: hookline-addresses}}]
            env:
              - name: HOOKLINE_MIGRATION_USER
                valueFrom: {secretKeyRef: {name: hookline, key: migration-user}}
              - name: HOOKLINE_MIGRATION_PASSWORD
                valueFrom: {secretKeyRef: {name: hookline, key: migration-password}}
              - name: HOOKLINE_WRITER_PASSWORD
                valueFrom: {secretKeyRef: {name: hookline, key: writer-password}}
              - name: HOOKLINE_ANALYST_PASSWORD
                valueFrom: {secretKeyRef: {name: hookline, key: analyst-password}}
              - name: HOOKLINE_AUDITOR_PASSWORD
                valueFrom: {secretKeyRef: {name: hookline, key: auditor-password}}
              - name: HOOKLINE_JOB_PASSWORD
                valueFrom: {secretKeyRef: {name: hookline, key: job-password}}
            resources: {requests: {cpu: 500m, memory: 512Mi}, limits: {memory: 512Mi}}
            securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
            volumeMounts: [{name: settings, mountPath: /etc/hookline}, {name: tmp, mountPath: /tmp}]
  taskManager:
    resource: {cpu: 2, memory: 2048m}
---
# All pods of the job mount it. Set storageClassName if the default class has no ReadWriteMany.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: hookline-job-state}
spec:
  accessModes: [ReadWriteMany]
  resources: {requests: {storage: 20Gi}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: hookline-job}
---
# The JobManager starts the TaskManagers' pods. ConfigMaps name the leader and the newest checkpoints.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: hookline-job}
rules:
  - {apiGroups: [""], resources: [pods, configmaps], verbs: [get, list, watch, create, update, patch, delete]}
  - {apiGroups: [""], resources: [services], verbs: [get]}
  - {apiGroups: [apps], resources: [deployments], verbs: [get]}
  - {apiGroups: [apps], resources: [deployments/finalizers], verbs: [update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: hookline-job}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: hookline-job}
subjects: [{kind: ServiceAccount, name: hookline-job}]
