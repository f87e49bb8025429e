<!-- The embedded ClickHouse. Written at every start. -->
<clickhouse>
  <listen_host>{{host}}</listen_host>
  <http_port>{{port}}</http_port>
  <users_config>users.xml</users_config>
  <backups>{{backups}}</backups>
  <!-- With its default of two threads, the library logs warnings all the time. -->
  <!-- A mutation visits every part, a few at a time, and would sleep for up to a second between them. -->
  <background_processing_pool_thread_sleep_seconds_random_part>0.01</background_processing_pool_thread_sleep_seconds_random_part>
  <background_processing_pool_task_sleep_seconds_when_no_work_random_part>0.01</background_processing_pool_task_sleep_seconds_when_no_work_random_part>
  <background_schedule_pool_size>16</background_schedule_pool_size>
  <background_streaming_schedule_pool_size>16</background_streaming_schedule_pool_size>
  <!-- By default a thread reads the memory usage 20 times a second. -->
  <memory_worker_period_ms>1000</memory_worker_period_ms>
  <!-- Each refresh of a derived table drops its old copy. By default, that copy stays on the disk for 8 minutes. -->
  <database_atomic_delay_before_drop_table_sec>0</database_atomic_delay_before_drop_table_sec>

  <!-- Sync each part to disk before its insert is acknowledged, and before a merge removes its source parts. -->
  <merge_tree>
    <fsync_after_insert>{{sync}}</fsync_after_insert>
    <fsync_part_directory>{{sync}}</fsync_part_directory>
    <min_rows_to_fsync_after_merge>{{sync}}</min_rows_to_fsync_after_merge>
  </merge_tree>

  <!-- The first is as in a server's config.xml. For the second, see V133__work_database_for_users.sql. -->
  <access_control_improvements>
    <select_from_system_db_requires_grant>true</select_from_system_db_requires_grant>
    <table_engines_require_grant>true</table_engines_require_grant>
  </access_control_improvements>

  <!-- No web page but ClickHouse's own SQL editor may reach the server through a browser.
       The first matching rule applies. The Host rule prevents DNS rebinding by accepting only IP addresses and localhost. -->
  <http_handlers>
    <rule>
      <url>/play</url>
      <handler>
        <type>play</type>
        <!-- A link can set the editor's server, which would be sent the password, or to a javascript: URL, which the editor
             would run. The hash is that of the editor's script, and AccessIT prints the new one after an upgrade. -->
        <http_response_headers>
          <Content-Security-Policy>default-src 'none'; connect-src 'self'; script-src 'wasm-unsafe-eval' 'sha256-sH9F5Kz+9aXa2LgtxqO+6dDca3ms7epzhlD/6F05wH0='; style-src 'unsafe-inline'; img-src data: blob:; frame-ancestors 'none'</Content-Security-Policy>
        </http_response_headers>
      </handler>
    </rule>
    <rule>
      <headers>
        <Sec-Fetch-Site>same-origin</Sec-Fetch-Site>
        <Host>regex:([1-9]\d*(\.\d+){3}|localhost)(:\d+)?</Host>
      </headers>
      <handler><type>dynamic_query_handler</type></handler>
    </rule>
    <rule>
      <headers><Origin>regex:.+</Origin></headers>
      <handler><type>static</type><status>403</status><response_content>Requests from web pages are rejected.</response_content></handler>
    </rule>
    <rule>
      <headers><Sec-Fetch-Site>regex:(cross|same)-site</Sec-Fetch-Site></headers>
      <handler><type>static</type><status>403</status><response_content>Requests from web pages are rejected.</response_content></handler>
    </rule>
    <rule>
      <url>/ping</url>
      <handler><type>ping</type></handler>
    </rule>
    <rule>
      <headers><Host>regex:([1-9]\d*(\.\d+){3}|localhost)(:\d+)?</Host></headers>
      <handler><type>dynamic_query_handler</type></handler>
    </rule>
  </http_handlers>
</clickhouse>
