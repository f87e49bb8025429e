# alerts-test.yml tests these rules: promtool test rules alerts-test.yml
groups:
  - name: hookline
    rules:
      - alert: HooklineComponentDown
        # Redis is left out: without it nothing is lost or late.
        expr: up{job=~"hookline-.+"} == 0 or hookline_pipeline_up{component=~"kafka|clickhouse|worker"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ or $labels.component $labels.job }} is down, or does not respond."
          runbook: Run 'hookline status' and start the component. After the gateway or Kafka, redeliver GitHub's failed webhooks.

      - alert: HooklineDeliveriesFail
        # A counter appears with its first failure, which increase() does not see.
        expr: |
          sum by (source) (
            increase(hookline_gateway_responses_seconds_count{status=~"429|5.."}[10m]) > 0
            or (hookline_gateway_responses_seconds_count{status=~"429|5.."} unless hookline_gateway_responses_seconds_count offset 10m))
        labels: {severity: critical}
        annotations:
          summary: The gateway could not accept webhooks of {{ $labels.source }}.
          runbook: Find the cause in 'hookline logs gateway'. Then redeliver GitHub's failed webhooks within 3 days.

      - alert: HooklineSourceUnauthorized
        # A hint, which should page nobody: a stranger can cause it for a quiet source.
        expr: hookline_pipeline_unauthorized_sources > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A source that worked now gets only 401.
          runbook: The Pipeline page names the source and the reason. Fix the secret, then redeliver the failed webhooks.

      - alert: HooklineJobStalled
        expr: up{job="hookline-console"} == 1 unless hookline_pipeline_checkpoint_age_seconds < 60
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The job completes no checkpoints, so no new event is counted.
          runbook: Run 'hookline status' and fix the error that it shows. The events wait in Kafka, whose disk fills up meanwhile.

      - alert: HooklineTableBroken
        expr: hookline_pipeline_broken_tables > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: A typed table lacks rows, a derived table does not refresh, or a table's file was refused.
          runbook: Run 'hookline status', which names the table and the repair.

      - alert: HooklinePartitionStalled
        expr: hookline_pipeline_stalled_partitions > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: The job runs, but makes no progress on a partition in which events wait.
          runbook: Run 'hookline status' for the partition. Then follow docs/operate/stopped-job.md#a-partition-is-stalled.

      - alert: HooklineBlockRejected
        expr: hookline_pipeline_job_blocked == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: ClickHouse keeps rejecting a block of rows, so no new event is counted.
          runbook: Run 'hookline status' for the block and the error. Then follow docs/operate/stopped-job.md#clickhouse-rejects-a-block.

      - alert: HooklineBlocksSkipped
        expr: hookline_pipeline_skipped_blocks > 0
        labels: {severity: warning}
        annotations:
          summary: The rows of skipped blocks are missing in ClickHouse.
          runbook: Insert the blocks and delete their files, as docs/operate/stopped-job.md#clickhouse-rejects-a-block says.

      - alert: HooklineDataBehind
        expr: hookline_pipeline_lag_seconds > 180 or hookline_pipeline_facts_age_seconds > 180
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The job lags, or the worker does not update the facts.
          runbook: The Pipeline page says which. Check the worker's task facts and the load of ClickHouse, then the job's parallelism.

      - alert: HooklineEventsMissing
        expr: hookline_pipeline_audit_lost > 0
        labels: {severity: critical}
        annotations:
          summary: ClickHouse is behind what the job has committed, as after a restore from an older copy.
          runbook: Run 'hookline recover' while Kafka still has the events.

      - alert: HooklineDataUnaudited
        # The age is missing until the first audit has passed.
        expr: |
          hookline_pipeline_up{component="clickhouse"} == 1 unless ignoring (component) hookline_pipeline_complete_age_seconds <= 1200
          or hookline_pipeline_audit_gap == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: No audit shows that the data is complete.
          runbook: Run 'hookline status', check the worker's task audit, and follow docs/reference/audit.md#the-continuous-audit.

      - alert: HooklineAuditFailed
        expr: hookline_pipeline_audit_ok == 0 unless hookline_pipeline_audit_lost > 0
        labels: {severity: critical}
        annotations:
          summary: The last audit found differences between Kafka and ClickHouse.
          runbook: Run 'hookline audit' and follow docs/reference/audit.md#if-the-audit-fails.

      - alert: HooklineBackupOld
        expr: hookline_worker_backup_interval_seconds unless hookline_worker_backup_age_seconds <= 2 * hookline_worker_backup_interval_seconds
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The newest backup is older than two intervals, there is none, or a table is damaged.
          runbook: Run 'hookline backup', which shows the error. See docs/operate/backup.md.

      - alert: HooklineDiskNearlyFull
        expr: hookline_pipeline_disk_free_bytes / hookline_pipeline_disk_size_bytes < 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Less than 10% of ClickHouse's disk is free.
          runbook: Free space, or enlarge the disk. See docs/operate/monitoring.md#disk-space.

      - alert: HooklineMessagesStuck
        expr: hookline_outbox_failed > 0 or hookline_outbox_oldest_pending_seconds > 900 or hookline_outbox_rule{state=~"broken|waiting"}
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Messages of {{ or $labels.destination $labels.rule }} are not sent."
          runbook: The Pipeline page shows why. Fix the destination or the rule, then run 'hookline outbox retry'.
