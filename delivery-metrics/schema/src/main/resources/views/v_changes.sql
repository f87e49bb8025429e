-- Merged pull requests and direct commits, with the deployment that delivered each.
--
-- The lead time has four parts, which add up:
--
--   first commit ── coding ──► ready ── wait for the first review (pickup_seconds) ──► first review ── review ──► merged ── deploy ──► deployed
CREATE VIEW ${database}.v_changes AS
SELECT * EXCEPT (scope, row_id, version, writer, is_deleted) FROM ${database}.fact_changes FINAL;
