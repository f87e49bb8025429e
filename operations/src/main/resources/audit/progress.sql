-- Row counts that change with every write. If two consecutive results are equal, nothing is being written.
SELECT
    (SELECT count() FROM normalized_events WHERE ${in_range}) AS physical_rows,
    (SELECT count() FROM v_events WHERE ${in_range}) AS rows,
    (SELECT count() FROM v_rejected_events WHERE topic = {topic:String} AND ${in_range}) AS rejected,
    (SELECT sum(version) FROM internal_employee_windows) AS windows
