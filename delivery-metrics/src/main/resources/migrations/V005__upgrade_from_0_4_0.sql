-- Brings the tables of 0.4.0 to the baseline. It changes nothing in a new database.

ALTER TABLE ${database}.findings
    ADD COLUMN IF NOT EXISTS past_events UInt64 COMMENT 'events of earlier hours that the facts are known to have included; 0 if a command computed the findings';

ALTER TABLE ${database}.fact_workflow_runs ADD COLUMN IF NOT EXISTS
    workflow_id UInt64 COMMENT 'the provider''s id of the workflow; 0 if it sends none' AFTER workflow;

ALTER TABLE ${database}.fact_pull_requests ADD COLUMN IF NOT EXISTS
    is_merge_guessed Bool COMMENT 'whether only its number in the subject of a pushed commit says that it was merged' AFTER merged_at;
