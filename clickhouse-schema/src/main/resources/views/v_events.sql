-- Every event, once, without its payload.
-- It reads as the auditor, because the analyst cannot read the table: see V102__users.sql.
-- With enable_analyzer = 0, ClickHouse copies a reader's WHERE into the view, where its subqueries would run as the
-- definer. It does not do that if the WITH clause has a stateful function. The alias is never evaluated, and the
-- query plan still pushes filters down. Every view with a definer needs this line: see DefinerViewsIT.
--
-- No filter of a reader may reach payload_time in the sorting key or the partition key. ClickHouse narrows a bound
-- such as `< now()` by a whole second there, and skips rows that match (its issue 113993). So the second branch shows
-- event_time in its place, which is equal, and skips rows by the index by_period.
--
-- In its exact mode, FINAL also reads each granule whose keys overlap those of a selected one, which is most of the
-- table. Without that mode, an index is safe only if all copies of a row have the same value, so the others are ignored.
CREATE VIEW ${database}.v_events DEFINER = hookline_auditor SQL SECURITY DEFINER AS
WITH rowNumberInBlock() AS no_predicate_rewrite
SELECT * FROM (
    SELECT * EXCEPT (payload) FROM ${database}.normalized_events FINAL WHERE payload_time = 0
    UNION ALL
    SELECT * REPLACE (event_time AS payload_time) FROM (
        SELECT * EXCEPT (payload) FROM ${database}.normalized_events FINAL WHERE payload_time != 0
        SETTINGS use_skip_indexes_if_final_exact_mode = 0,
            ignore_data_skipping_indices = 'by_receipt, by_offset, by_delivery_id, by_ingest_block, by_payload_expired'));
