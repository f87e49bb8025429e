-- Merged pull requests and direct commits, with their lead time. Each has the deployment that delivered it.
--
-- The lead time has four parts, which add up:
--
--   first commit ── coding ──► ready ── wait for the first review (pickup_seconds) ──► first review ── review ──► merged ── deploy ──► deployed
CREATE VIEW ${database}.v_changes
(only_moves_changes Bool COMMENT 'whether it is a promotion or a backport') AS
SELECT * EXCEPT (scope, row_id, version, writer, is_deleted),
    toBool(ifNull(why_not, '') IN ('promotion', 'backport')) AS only_moves_changes
FROM ${database}.fact_changes FINAL;
