-- The worker computes the findings again when this number no longer matches, as after an import.
ALTER TABLE ${database}.findings
    ADD COLUMN IF NOT EXISTS past_events UInt64 COMMENT 'events of earlier hours that the facts are known to have included; 0 if a command computed the findings';
