-- The outbox. An applied file must not change: put a change into the file with the next number.

CREATE TABLE outbox
(
    id          uuid PRIMARY KEY,            -- a hash of the cause, so a repeated insert changes nothing
    seq         bigint GENERATED ALWAYS AS IDENTITY,
    org         text NOT NULL,
    rule        text NOT NULL,               -- empty for an event of the gateway
    destination text NOT NULL,
    subject     text NOT NULL,
    order_key   uuid,                        -- one message of a key is in flight; NULL: any order
    resolves    boolean NOT NULL,
    text        text NOT NULL,
    headers     text NOT NULL,               -- a JSON object
    body        bytea NOT NULL,
    caused_at   timestamptz,                 -- NULL if the rule does not say; the row is then kept forever
    created_at  timestamptz NOT NULL DEFAULT now(),
    expires_at  timestamptz,                 -- NULL: never
    state       text NOT NULL DEFAULT 'pending'
               CHECK (state IN ('pending', 'sending', 'held', 'sent', 'failed', 'dropped')),
    due_at      timestamptz                  -- next attempt, or end of the lease; NULL behind another one of its key
               CHECK (due_at IS NULL OR state IN ('pending', 'sending', 'held')),
    lease       uuid,                        -- only its holder may record an outcome
    attempts    integer NOT NULL DEFAULT 0,
    history     jsonb NOT NULL DEFAULT '[]'
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 100000);

CREATE INDEX outbox_due ON outbox (destination, due_at) WHERE due_at IS NOT NULL;
CREATE INDEX outbox_order ON outbox (order_key, due_at, seq)
    WHERE order_key IS NOT NULL AND state IN ('pending', 'sending', 'held');
CREATE INDEX outbox_open ON outbox (state, expires_at) WHERE state NOT IN ('sent', 'dropped');
CREATE INDEX outbox_resolves ON outbox (order_key, seq) WHERE resolves;
CREATE INDEX outbox_of_rules ON outbox (seq) WHERE rule <> '';

-- Destinations that have answered 410.
CREATE TABLE outbox_disabled_destinations (destination text PRIMARY KEY);

-- Adds an entry to a history, and keeps the last 20.
CREATE FUNCTION outbox_add_history(history jsonb, result text, detail text) RETURNS jsonb LANGUAGE sql STABLE AS $$
    SELECT CASE WHEN jsonb_array_length(history) < 20 THEN history ELSE history - 0 END || jsonb_build_object(
        'at', to_char(now() AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS"Z"'), 'result', result, 'detail', detail)
$$;

-- Order per key: only the first open message of a key has a due_at, so a lease never reads the others.
CREATE FUNCTION outbox_promote() RETURNS trigger LANGUAGE plpgsql SET enable_sort = off AS $$
DECLARE
    keys uuid[] := ARRAY(SELECT DISTINCT order_key FROM changed WHERE order_key IS NOT NULL AND due_at IS NULL);
BEGIN
    IF cardinality(keys) > 0 THEN
        -- Without the lock, an insert and the end of the message before it could each miss the other.
        PERFORM pg_advisory_xact_lock(TG_RELID::bigint);
        UPDATE outbox SET due_at = now() WHERE id = ANY (ARRAY(
            SELECT head.id FROM unnest(keys) AS key, LATERAL (
                SELECT id, due_at FROM outbox WHERE order_key = key AND state IN ('pending', 'sending', 'held')
                ORDER BY due_at, seq LIMIT 1) AS head
            WHERE head.due_at IS NULL));
    END IF;
    RETURN NULL;
END $$;

CREATE TRIGGER outbox_inserted AFTER INSERT ON outbox REFERENCING NEW TABLE AS changed
    FOR EACH STATEMENT EXECUTE FUNCTION outbox_promote();
CREATE TRIGGER outbox_updated AFTER UPDATE ON outbox REFERENCING NEW TABLE AS changed
    FOR EACH STATEMENT EXECUTE FUNCTION outbox_promote();
