-- title: Hooks checked for missed deliveries
-- order: 640
-- chart: table
-- about: Each row is a webhook at its provider. "hookline reconcile" checks each hook. A hook without a row was never checked.
SELECT source, hook, complete_from, complete_until, missing, redelivered, expired
FROM v_completeness
WHERE org = {org:String}
ORDER BY complete_until, source, hook
LIMIT 200
