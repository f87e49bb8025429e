-- The views skip events by this index, because the sorting key can lose rows: see views/v_events.sql. A comparison
-- with event_time uses the first expression, and a filter on a function of event_time needs an expression of its own.
ALTER TABLE ${database}.normalized_events
    ADD INDEX IF NOT EXISTS by_period (
        toUnixTimestamp64Milli(event_time), toDate(event_time), toYYYYMM(event_time), toYYYYMMDD(event_time),
        toStartOfHour(event_time), toStartOfDay(event_time), toStartOfWeek(event_time), toMonday(event_time),
        toStartOfMonth(event_time), toStartOfQuarter(event_time), toStartOfYear(event_time),
        dateTrunc('day', event_time), dateTrunc('week', event_time), dateTrunc('month', event_time)
    ) TYPE minmax GRANULARITY 1;

-- This runs in the background. Until a part has the index, queries read more of it.
ALTER TABLE ${database}.normalized_events MATERIALIZE INDEX by_period;
