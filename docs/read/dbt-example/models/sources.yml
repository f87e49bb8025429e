version: 2
sources:
  # Typed tables are a second source, named hookline_own.
  - name: hookline
    tables:
      - name: v_events
