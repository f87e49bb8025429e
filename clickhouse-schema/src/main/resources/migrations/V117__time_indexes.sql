-- With a minmax index on a DateTime64 column, ClickHouse narrows a bound such as `< now()` by a whole second, and so
-- skips rows that match (ClickHouse's issue 113993). An index on the milliseconds is right, and serves the same
-- comparisons. A filter on toDate() needs an expression of its own.
ALTER TABLE ${database}.normalized_events
    DROP INDEX IF EXISTS by_received_at,
    ADD INDEX IF NOT EXISTS by_receipt (toUnixTimestamp64Milli(received_at), toDate(received_at)) TYPE minmax GRANULARITY 1;

-- This runs in the background.
ALTER TABLE ${database}.normalized_events MATERIALIZE INDEX by_receipt;
