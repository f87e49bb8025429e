# Each alert is silent at first, and fires after its fault. The values are a minute apart.
rule_files: [alerts.yml]
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="hookline-console"}', values: 1x40}
      - {series: 'up{job="hookline-gateway"}', values: 1x5 0 1x13 0x20}
      - {series: 'hookline_pipeline_up{component="redis"}', values: 0x40}
      - {series: 'hookline_pipeline_up{component="clickhouse"}', values: 1x20 0x20}
      - {series: 'hookline_gateway_responses_seconds_count{source="jira",status="401"}', values: 0+1x40}
      - {series: 'hookline_gateway_responses_seconds_count{source="jira",status="429"}', values: 1x35 2x5}
      - {series: 'hookline_gateway_responses_seconds_count{source="github",status="503"}', values: _x35 1x5}
      - {series: 'hookline_pipeline_checkpoint_age_seconds{job="hookline-console"}', values: 1x20 60+60x15 stale}
      - {series: hookline_pipeline_unauthorized_sources, values: 0x18 1 0 1x19}
      - {series: hookline_pipeline_job_blocked, values: 0x18 1 0 1x19}
      - {series: hookline_pipeline_broken_tables, values: 0x18 1 0 1x19}
      - {series: hookline_pipeline_stalled_partitions, values: 0x18 1 0 1x19}
      - {series: hookline_pipeline_skipped_blocks, values: 0x20 2x20}
      - {series: hookline_pipeline_lag_seconds, values: 0x15 200x25}
      - {series: 'hookline_pipeline_facts_age_seconds{instance="b"}', values: 30x15 60+60x25}
      - {series: hookline_pipeline_audit_ok, values: 1x20 0x20}
      - {series: 'hookline_pipeline_audit_ok{instance="restored"}', values: 1x20 0x20}
      - {series: 'hookline_pipeline_audit_lost{instance="restored"}', values: 0x20 37x20}
      - {series: 'hookline_pipeline_up{component="clickhouse",instance="audited"}', values: 1x40}
      - {series: 'hookline_pipeline_complete_age_seconds{instance="audited"}', values: 300x40}
      - {series: 'hookline_pipeline_up{component="clickhouse",instance="stale"}', values: 1x40}
      - {series: 'hookline_pipeline_complete_age_seconds{instance="stale"}', values: 120+60x40}
      - {series: 'hookline_pipeline_up{component="clickhouse",instance="never"}', values: _x20 1x20}
      - {series: hookline_pipeline_complete_age_seconds, values: 60x40}
      - {series: 'hookline_pipeline_audit_gap{instance="gap"}', values: 0x20 1x20}
      - {series: 'hookline_worker_backup_interval_seconds{instance="old"}', values: 600x40}
      - {series: 'hookline_worker_backup_age_seconds{instance="old"}', values: 0+60x40}
      - {series: 'hookline_worker_backup_interval_seconds{instance="none"}', values: _x10 600x30}
      - {series: 'hookline_worker_backup_interval_seconds{instance="recent"}', values: 600x40}
      - {series: 'hookline_worker_backup_age_seconds{instance="recent"}', values: 700x40}
      - {series: 'hookline_outbox_failed{destination="team"}', values: 0x20 1x20}
      - {series: 'hookline_outbox_oldest_pending_seconds{destination="webhook-events"}', values: 0+40x40}
      - {series: 'hookline_outbox_rule{rule="mine",state="waiting"}', values: _x25 1x15}
      - {series: hookline_pipeline_disk_free_bytes, values: 11x20 9x20}
      - {series: hookline_pipeline_disk_size_bytes, values: 100x40}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 20m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples:
          - {labels: '{alertname="HooklineComponentDown"}', value: 2}
          - {labels: '{alertname="HooklineDeliveriesFail"}', value: 2}
          - {labels: '{alertname="HooklineSourceUnauthorized"}', value: 1}
          - {labels: '{alertname="HooklineJobStalled"}', value: 1}
          - {labels: '{alertname="HooklineTableBroken"}', value: 1}
          - {labels: '{alertname="HooklinePartitionStalled"}', value: 1}
          - {labels: '{alertname="HooklineBlockRejected"}', value: 1}
          - {labels: '{alertname="HooklineBlocksSkipped"}', value: 1}
          - {labels: '{alertname="HooklineDataBehind"}', value: 2}
          - {labels: '{alertname="HooklineEventsMissing"}', value: 1}
          - {labels: '{alertname="HooklineDataUnaudited"}', value: 3}
          - {labels: '{alertname="HooklineAuditFailed"}', value: 1}
          - {labels: '{alertname="HooklineBackupOld"}', value: 2}
          - {labels: '{alertname="HooklineDiskNearlyFull"}', value: 1}
          - {labels: '{alertname="HooklineMessagesStuck"}', value: 3}
