hookline:
  target: work
  outputs:
    work:
      type: clickhouse
      driver: http
      host: "{{ env_var('CLICKHOUSE_HOST', '127.0.0.1') }}"
      port: "{{ env_var('CLICKHOUSE_PORT', '8123') | as_number }}"
      user: hookline_builder
      password: "{{ env_var('HOOKLINE_BUILDER_PASSWORD') }}"
      # The builder can write to no other database, so do not give a model its own schema.
      schema: hookline_work
      # The builder may run four statements at a time.
      threads: 2
