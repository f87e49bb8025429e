-- Since when each rule with "backfill: false" has been on. It skips earlier causes.
CREATE TABLE outbox_rule_starts
(
    rule        text,
    destination text,
    org         text,
    started_at  timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (rule, destination, org)
);

-- The hashes of the messages' once_keys. They outlive their messages.
CREATE TABLE outbox_once_keys (key uuid PRIMARY KEY);
