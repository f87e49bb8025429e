-- One row with the numbers of deployments from the API or Flux that match a filter and may be wrong, by reason. Flux's
-- first event for a service may only repeat an old revision. first_events counts these events, but only if they are
-- more than a tenth of all deployments.
CREATE VIEW ${database}.internal_reported_deployments AS
SELECT
    countIf(problem = 'manifests') AS of_manifests,
    countIf(problem = 'guessed' AND is_repository_guessed) AS guessed,
    countIf(is_change_guessed) AS maybe_unchanged,
    countIf(sha IS NULL AND (method = 'flux' OR repo_name <> '')) AS without_commit,
    if((countIf(changes = 0 AND sha IS NOT NULL AND (service, succeeded_at) IN (
        SELECT service, min(succeeded_at) FROM ${database}.fact_deployments FINAL
        WHERE org = {org:String} AND method = 'flux' AND is_production GROUP BY service)) AS firsts) * 10 > count(), firsts, 0) AS first_events
FROM ${database}.internal_dora_deployments(
    org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, service = {service:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}) AS deployed
LEFT JOIN ${database}.internal_reported_services(org = {org:String}, `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}) AS reported
    USING service
WHERE counted AND method IN ('api', 'flux');
