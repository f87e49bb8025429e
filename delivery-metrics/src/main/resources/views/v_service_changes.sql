-- The lead time of each change in each of its services. A row has that service's deployment. Until a service
-- deploys the change, its row in fact_changes applies to all its services.
CREATE VIEW ${database}.v_service_changes
(
    org            LowCardinality(String) COMMENT 'organisation, from the URL of the webhook',
    service        String COMMENT 'service that the change belongs to, as in v_services',
    source         LowCardinality(String) COMMENT 'provider, such as github',
    repo_id        UInt64 COMMENT 'the provider''s id of the repository',
    repo_name      String COMMENT 'newest name of the repository',
    change_key     String COMMENT 'the change, as in v_changes',
    kind           LowCardinality(String) COMMENT 'pull request or commit',
    number         Nullable(UInt64) COMMENT 'number of the pull request; NULL for a commit',
    title          String COMMENT 'title of the pull request, or subject of the commit',
    url            String COMMENT 'its page at the provider; empty if unknown',
    teams          Array(String) COMMENT 'the one team that it counts for; empty if there is none',
    issue_keys     Array(String) COMMENT 'issues that it names, such as SHOP-12',
    merged_at      DateTime64(3, 'UTC') COMMENT 'when it was merged, or the commit was pushed',
    deployed_at    Nullable(DateTime64(3, 'UTC')) COMMENT 'first successful production deployment of this service that contains it; NULL if none is known',
    deployment_id  Nullable(String) COMMENT 'that deployment; NULL if none is known',
    link_method    LowCardinality(Nullable(String)) COMMENT 'how that deployment was found; NULL if none is known',
    coding_seconds Nullable(Int64) COMMENT 'from the first commit until it was ready for review; NULL if unknown',
    pickup_seconds Nullable(Int64) COMMENT 'wait for the first review, or for the merge if there was none; NULL if unknown',
    review_seconds Nullable(Int64) COMMENT 'from the first review to the merge; NULL if unknown',
    deploy_seconds Nullable(Int64) COMMENT 'from the merge to deployed_at; NULL until this service deploys it',
    lead_seconds   Nullable(Int64) COMMENT 'lead time for this service, in calendar time; NULL until this service deploys it',
    counted        Bool COMMENT 'whether this service''s lead time counts it',
    why_not        LowCardinality(Nullable(String)) COMMENT 'why it is not counted; NULL if it is'
) AS
SELECT
    org, arrayJoin(if(change.service IS NULL, services, [assumeNotNull(change.service)])) AS service,
    source, repo_id, repo_name, change_key, kind, number, title, url, teams, issue_keys, merged_at, deployed_at, deployment_id,
    link_method, coding_seconds, pickup_seconds, review_seconds, deploy_seconds, lead_seconds, counted, why_not
FROM ${database}.fact_changes AS change FINAL
UNION ALL
SELECT
    org, assumeNotNull(change.service) AS service,
    source, repo_id, repo_name, change_key, kind, number, title, url, teams, issue_keys, merged_at, deployed_at, deployment_id,
    link_method, coding_seconds, pickup_seconds, review_seconds, deploy_seconds, lead_seconds, counted, why_not
FROM ${database}.fact_shared_changes AS change FINAL;
