-- The elements of a batch share their time of receipt, so only this column keeps the sender's order.
ALTER TABLE ${database}.normalized_events
    ADD COLUMN IF NOT EXISTS batch_position UInt16 DEFAULT 0 COMMENT 'index of the event in its batch; 0 for a single event, and before 0.6.0' CODEC(ZSTD(1)) AFTER import_keys;
