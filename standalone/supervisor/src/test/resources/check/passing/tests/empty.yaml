# The earlier tests have filled all these tables.
events: []
query: |
  SELECT (SELECT count() FROM v_events_by_hour), (SELECT count() FROM hookline_own.invoices),
      (SELECT count() FROM hookline_own.daily), (SELECT amount FROM hookline_own.largest);
rows: [[0, 0, 0, null]]
