ALTER TABLE ${database}.fact_deployments
    ADD COLUMN IF NOT EXISTS is_change_guessed Bool COMMENT 'whether it is only a guess that the revision that Flux applied changed this service' AFTER is_repository_guessed;
ALTER TABLE ${database}.fact_workflow_runs
    COMMENT COLUMN IF EXISTS run_seconds 'the time in which at least one job ran, or the duration that the provider reports; NULL while it runs, or if neither is known';
ALTER TABLE ${database}.fact_changes
    COMMENT COLUMN IF EXISTS lead_seconds 'from the first commit to the deployment; NULL until it is deployed, or if one of these times is unknown';
