-- The services whose deployments from the API or Flux may be matched with the wrong repository, judged by each
-- service's latest 20 deployments in a period.
--
-- The problem is 'manifests' if most of the reported commits belong to another repository, or if Flux reports them for
-- several services. It is 'guessed' if only a commit connects the service with its repository. commit_repository is the
-- repository that contains the commits, or empty if that is unknown.
CREATE VIEW ${database}.internal_reported_services AS
SELECT
    service,
    multiIf(countIf(is_of_manifests) * 2 > count(), 'manifests', max(is_guessed), 'guessed', '') AS problem,
    argMaxIf(repo_name, succeeded_at, NOT is_guessed) AS own_repository,
    argMaxIf(if(is_guessed, repo_name, owners[1]), succeeded_at, is_guessed OR (notEmpty(owners) AND is_of_manifests)) AS commit_repository,
    any(all_deployments) AS deployments
FROM
(
    SELECT
        service, repo_name, succeeded_at, all_deployments, is_guessed,
        arraySort(arrayFilter(candidate -> startsWith(candidate.1, hash), candidates).2) AS owners,
        is_guessed OR has(arrayMap(owner -> lowerUTF8(owner), owners), lowerUTF8(repo_name)) AS is_own,
        (notEmpty(owners) AND NOT is_own AND repo_name <> '') OR (is_shared AND (is_guessed OR NOT is_own)) AS is_of_manifests
    FROM
    (
        SELECT *, left(hash, 7) AS prefix, method = 'flux' AND hash <> '' AND uniqExact(service) OVER (PARTITION BY hash) > 1 AS is_shared
        FROM
        (
            SELECT service, repo_name, method, is_repository_guessed AS is_guessed, ifNull(sha, '') AS hash, assumeNotNull(succeeded_at) AS succeeded_at,
                count() OVER (PARTITION BY service) AS all_deployments
            FROM ${database}.fact_deployments FINAL
            WHERE org = {org:String} AND method IN ('api', 'flux') AND counted
                AND succeeded_at >= {from:DateTime64(3, 'UTC')} AND succeeded_at < {to:DateTime64(3, 'UTC')}
            ORDER BY succeeded_at DESC LIMIT 20 BY service
        )
    ) AS latest
    LEFT JOIN
    (
        SELECT left(sha, 7) AS prefix, groupUniqArray((sha, newest_name)) AS candidates
        FROM
        (
            SELECT source, repo_id, sha FROM ${database}.commits
            WHERE org = {org:String} AND left(sha, 7) IN (
                SELECT left(assumeNotNull(sha), 7) FROM ${database}.fact_deployments FINAL
                WHERE org = {org:String} AND method IN ('api', 'flux') AND counted
                    AND succeeded_at >= {from:DateTime64(3, 'UTC')} AND succeeded_at < {to:DateTime64(3, 'UTC')}
                ORDER BY succeeded_at DESC LIMIT 20 BY service)
        ) AS known
        JOIN (SELECT source, repo_id, argMax(name, version) AS newest_name FROM ${database}.repositories WHERE org = {org:String} GROUP BY source, repo_id) AS named
            USING (source, repo_id)
        GROUP BY prefix
    ) AS pushed USING prefix
)
GROUP BY service
HAVING problem <> '';
