-- What each event adds to which person's hour, read from its payload: one row per event and metric.
--
-- These are the rules of docs/reference/events.md#hourly-activity-per-person in SQL, and no code is shared with the job. If a rule is wrong on one side, the
-- two numbers differ.
WITH
    -- Parses a time into milliseconds since 1970. The text is ISO 8601 with an offset, or an integer that is multiplied by
    -- `unit` (1000 for seconds). The result is NULL for anything else, and for times before 1970 or from 2100 on.
    ((text, unit) -> arrayFirst(ms -> ms >= 0 AND ms < 4102444800000, [multiIf(
        match(text, '^[0-9]{1,13}$'),
            toInt64OrNull(text) * unit,
        match(text, '^[0-9]{4}-[0-9]{2}-[0-9]{2}[Tt]([01][0-9]|2[0-3]):[0-5][0-9](:[0-5][0-9](\\.[0-9]{1,9})?)?([Zz]|[+-]((0[0-9]|1[0-7])(:?[0-5][0-9])?|18(:?00)?))$'),
            toUnixTimestamp64Milli(parseDateTime64BestEffortOrNull(upper(text), 3, 'UTC')),
        NULL)])) AS time_of
SELECT
    org,
    source,
    person_id,
    fromUnixTimestamp64Milli(intDiv(assumeNotNull(happened_ms), 3600000) * 3600000, 'UTC') AS hour,
    added.1 AS metric,
    added.2 AS amount,
    topic_id,
    kafka_partition,
    kafka_offset
FROM (${providers})
ARRAY JOIN amounts AS added
-- An event counts if it credits a person and has a time, at most a day after its receipt.
WHERE person_id <> '' AND happened_ms <= toUnixTimestamp64Milli(received_at) + 86400000
