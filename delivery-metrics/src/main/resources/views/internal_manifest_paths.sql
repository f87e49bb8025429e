-- The rows of internal_reported_services, with suggested values for the catalog's deployed_from setting.
--
-- code_repository is the service's own repository, or else a repository whose name is part of the service's name. path
-- is a directory of commit_repository that is named after the service or its code repository, preferably one for
-- production. The manifests, code and directory columns show a placeholder if no value was found.
CREATE VIEW ${database}.internal_manifest_paths AS
WITH
    full_name -> lowerUTF8(splitByChar('/', full_name)[-1]) AS short_name,
    (SELECT arraySort(name -> (-length(name), name), groupArray(newest_name))
     FROM (SELECT argMax(name, version) AS newest_name FROM ${database}.repositories WHERE org = {org:String} AND source <> 'jira' GROUP BY source, repo_id)) AS all_names
SELECT
    service, problem, commit_repository, deployments,
    if(own_repository <> '', own_repository,
        arrayFirst(name -> name <> commit_repository AND name <> '' AND position(lowerUTF8(service), short_name(name)) > 0, all_names)) AS code_repository,
    commit_repository <> '' AND (problem = 'guessed' OR code_repository = '') AS may_hold_code,
    arrayMap(parts -> arraySlice(parts, 1, arrayFirstIndex(part -> has([lowerUTF8(service), short_name(code_repository)], lowerUTF8(part)), parts)), directories) AS fitting,
    arraySort(name -> (NOT match(name, '(^|[^a-z])prod'), match(name, 'stag|test'), length(name), name),
        arrayMap(parts -> concat(arrayStringConcat(parts, '/'), '/'), arrayFilter(parts -> notEmpty(parts), fitting)))[1] AS path,
    if(commit_repository = '', 'OWNER/MANIFESTS', commit_repository) AS manifests,
    if(code_repository = '', 'OWNER/CODE', code_repository) AS code,
    if(path = '', 'DIRECTORY/', path) AS directory
FROM ${database}.internal_reported_services(org = {org:String}, `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}) AS reported
LEFT JOIN
(
    SELECT name AS commit_repository, groupUniqArray(5000)(arrayPopBack(splitByChar('/', changed_path))) AS directories
    FROM
    (
        SELECT source, repo_id, arrayJoin(paths) AS changed_path FROM ${database}.commits
        WHERE org = {org:String} AND (source, repo_id) IN (
            SELECT source, repo_id FROM ${database}.repositories WHERE org = {org:String} AND name IN (
                SELECT commit_repository
                FROM ${database}.internal_reported_services(org = {org:String}, `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})))
    ) AS changed
    JOIN (SELECT DISTINCT source, repo_id, name FROM ${database}.repositories WHERE org = {org:String}) AS named USING (source, repo_id)
    GROUP BY name
) AS known_paths USING commit_repository;
