-- title: Humans, AI assistants and agents
-- order: 290
-- chart: table
-- about: Sizes and times are medians of the merged pull requests. A change counts as AI-assisted only if a commit message names the assistant. The kinds do different work, so a difference does not show a cause. A failed deployment counts for all changes in it. A few failures could be chance, so a row's failure share is shown only with enough data. The row needs 5 failures, or so many changes that the overall failure rate would give 5.
WITH (SELECT known FROM internal_knows_failures(org = {org:String}, repo_id = {repo_id:UInt64}, service = {service:String})) > 0 AS knows_failures,
    countIf(is_deployed) AS deployed,
    countIf(failed AND is_deployed) AS failures,
    greatest(toFloat64(failures), deployed * sum(failures) OVER () / greatest(1, sum(deployed) OVER ())) >= 5 AS is_comparable
SELECT
    ['Human, no AI named', 'AI-assisted (lower bound)', 'Coding agent', 'Other bot'][author_order] AS author,
    countIf(is_change) AS changes,
    countIf(NOT is_change) AS pull_requests,
    quantileExactInclusive(0.5)(lines) AS changed_lines,
    quantileExactInclusive(0.5)(pickup) AS wait_for_the_first_review_working_seconds,
    quantileExactInclusive(0.5)(until_merge) AS time_to_merge_working_seconds,
    if(knows_failures AND is_comparable, failures / deployed, NULL) AS in_a_failed_deployment_share,
    if(knows_failures, concat(toString(failures), ' of ', toString(deployed), if(is_comparable, ' deployed', ': too few failures to compare')),
        'no source of failures') AS in_a_failed_deployment_share_counts
FROM
(
    SELECT multiIf(author_kind = 'agent', 3, author_kind = 'bot', 4, assistant IS NULL, 1, 2) AS author_order,
        false AS is_change, additions + deletions AS lines, if(first_review_at IS NULL, NULL, pickup_working_seconds) AS pickup,
        pickup_working_seconds + review_working_seconds AS until_merge, false AS is_deployed, false AS failed
    FROM v_pull_requests
    WHERE org = {org:String} AND NOT only_moves_changes
        AND merged_at >= {from:DateTime64(3, 'UTC')} AND merged_at < {to:DateTime64(3, 'UTC')}
        AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
        AND ({service:String} = '' OR has(services, {service:String}))
        AND ({team:String} = '' OR has(if(empty(teams), ['no team'], teams), {team:String}))
    UNION ALL
    SELECT multiIf(author_kind = 'agent', 3, author_kind = 'bot', 4, assistant IS NULL, 1, 2),
        true, NULL, NULL, NULL,
        toBool(if({service:String} = '', deployed_at IS NOT NULL, arrayExists(key -> key IN (
            SELECT deployment_key FROM v_deployments WHERE org = {org:String} AND service = {service:String}), deployment_keys))),
        toBool(failed AND ({service:String} = '' OR arrayExists(key -> key IN (
            SELECT deployment_key FROM v_deployments AS d WHERE org = {org:String} AND service = {service:String} AND d.failed), deployment_keys)))
    FROM v_changes
    WHERE org = {org:String} AND NOT only_moves_changes
        AND merged_at >= {from:DateTime64(3, 'UTC')} AND merged_at < {to:DateTime64(3, 'UTC')}
        AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
        AND ({service:String} = '' OR has(services, {service:String}))
        AND ({team:String} = '' OR has(if(empty(teams), ['no team'], teams), {team:String}))
)
GROUP BY author_order
ORDER BY author_order
