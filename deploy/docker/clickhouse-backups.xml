<!-- Lets ClickHouse write backups below user_files, the only folder whose files it can also list. -->
<clickhouse>
  <backups>
    <allowed_path>/var/lib/clickhouse/user_files/backups</allowed_path>
  </backups>
</clickhouse>
