-- Every event, once, without its payload.
-- Views run with the rights of the reader, who therefore needs SELECT on the tables too.
CREATE VIEW ${database}.v_events AS
SELECT * EXCEPT (payload) FROM ${database}.normalized_events FINAL;
