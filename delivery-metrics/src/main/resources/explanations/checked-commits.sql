-- title: Checked commits
-- unit: number
-- total: sum
-- about: Commits for which a push, a pull request or a merge queue started runs.
SELECT
    at, object,
    concat(c.title, if(is_failure, ': failure', '')) AS title,
    conclusion = 'failure' AS is_failure,
    toNullable(toFloat64(1)) AS value,
    conclusion <> 'skipped' AS counted,
    if(counted, '', conclusion) AS why_not,
    link, url, entity_id
FROM internal_explained_checks(org = {org:String}, repo_id = {repo_id:UInt64}, service = {service:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}) AS c
