<!-- Each refresh of a derived table drops its old copy. By default, that copy stays on the disk for 8 minutes. -->
<clickhouse>
  <database_atomic_delay_before_drop_table_sec>0</database_atomic_delay_before_drop_table_sec>
</clickhouse>
