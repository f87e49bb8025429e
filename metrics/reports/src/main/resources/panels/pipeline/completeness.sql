-- title: Deliveries at the provider
-- order: 640
-- chart: table
-- about: The hooks that were checked for missed deliveries. "hookline reconcile" checks each hook. A hook without a row was never checked.
SELECT source, hook, complete_from, complete_until, missing, redelivered, expired
FROM v_completeness
WHERE org = {org:String}
ORDER BY complete_until, source, hook
LIMIT 200
