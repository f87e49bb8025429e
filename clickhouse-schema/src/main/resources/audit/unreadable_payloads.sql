-- Payloads that are JSON for the gateway, and not for ClickHouse: for example with a number above 2^64 or half a surrogate
-- pair. Functions such as JSONExtract find nothing in them.
SELECT countIf(NOT isValidJSON(payload))
FROM ${events}
