-- Every event, once, without its payload.
-- It reads as the auditor, because the analyst cannot read the table: see V102__users.sql.
-- With enable_analyzer = 0, ClickHouse copies a reader's WHERE into the view, where its subqueries would run as the
-- definer. It does not do that if the WITH clause has a stateful function. The alias is never evaluated, and the
-- query plan still pushes filters down. Every view with a definer needs this line: see DefinerViewsIT.
--
-- With FINAL, only a filter on the sorting key skips rows. That key has payload_time, which equals event_time unless
-- it is 0. So the first branch shows payload_time as event_time, and a reader's filter reaches the key.
CREATE VIEW ${database}.v_events DEFINER = hookline_auditor SQL SECURITY DEFINER AS
WITH rowNumberInBlock() AS no_predicate_rewrite
SELECT * FROM (
    SELECT * EXCEPT (payload) REPLACE (payload_time AS event_time) FROM ${database}.normalized_events FINAL WHERE payload_time != 0
    UNION ALL
    SELECT * EXCEPT (payload) FROM ${database}.normalized_events FINAL WHERE payload_time = 0);
