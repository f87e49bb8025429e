-- A newer run replaces the older runs of its workflow, and two workflows can have the same name.
ALTER TABLE ${database}.workflow_runs ADD COLUMN IF NOT EXISTS
    workflow_id UInt64 COMMENT 'the provider''s id of the workflow; 0 if it sends none' AFTER workflow;
ALTER TABLE ${database}.fact_workflow_runs ADD COLUMN IF NOT EXISTS
    workflow_id UInt64 COMMENT 'the provider''s id of the workflow; 0 if it sends none' AFTER workflow;
