<!-- The image logs at the level trace, and most of its system log tables have no TTL. The worker sends several
     queries a second, so both would fill the disk. Hookline reads none of these tables. -->
<clickhouse>
  <logger>
    <level>warning</level>
    <size>100M</size>
    <count>3</count>
  </logger>

  <aggregated_zookeeper_log remove="1"/>
  <asynchronous_insert_log remove="1"/>
  <asynchronous_metric_log remove="1"/>
  <background_schedule_pool_log remove="1"/>
  <blob_storage_log remove="1"/>
  <error_log remove="1"/>
  <histogram_metric_log remove="1"/>
  <metric_log remove="1"/>
  <opentelemetry_span_log remove="1"/>
  <part_log remove="1"/>
  <processors_profile_log remove="1"/>
  <query_metric_log remove="1"/>
  <query_thread_log remove="1"/>
  <query_views_log remove="1"/>
  <text_log remove="1"/>
  <trace_log remove="1"/>

  <query_log>
    <ttl>event_date + INTERVAL 3 DAY DELETE</ttl>
  </query_log>
</clickhouse>
