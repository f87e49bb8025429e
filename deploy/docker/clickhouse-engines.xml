<!-- Keeps hookline_builder from using an engine such as Memory, which no limit of a query bounds. -->
<clickhouse>
  <access_control_improvements>
    <table_engines_require_grant>true</table_engines_require_grant>
  </access_control_improvements>
</clickhouse>
