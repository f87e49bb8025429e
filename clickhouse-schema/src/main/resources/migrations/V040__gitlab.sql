-- GitLab's objects, in the tables that V010 describes. V014 and V021 read its events too.
--
-- Each view is planned at every insert with an event of GitLab. So they take what they can from the event's
-- columns, and leave out the columns that GitLab cannot fill.

CREATE TABLE IF NOT EXISTS ${database}.routed_gitlab AS ${database}.normalized_events ENGINE = Null;

CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_routed_gitlab TO ${database}.routed_gitlab AS
SELECT * FROM ${database}.normalized_events
WHERE source = 'gitlab';

CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_pull_requests_gitlab TO ${database}.pull_requests AS
WITH
    text -> parseDateTime64BestEffortOrNull(extract(text, '^20[0-9][0-9]-.*'), 3, 'UTC') AS time,
    JSONExtract(ifNull(payload, ''), 'object_attributes', 'Tuple(
        id UInt64, iid UInt64, title String, author_id String, state String, draft Bool, url String,
        created_at String, merged_at String, merge_commit_sha Nullable(String), last_commit Tuple(id String),
        source_project_id UInt64, source_branch String, target_branch String)') AS request,
    (request).state = 'merged' AS merged,
    action = 'closed' AS closed
SELECT
    org,
    source,
    repo_id,
    (request).iid AS number,
    (request).id AS id,
    leftUTF8((request).title, 300) AS title,
    (request).author_id AS author_id,
    multiIf(merged, 'merged', closed, 'closed', 'open') AS state,
    (request).draft AS draft,
    ifNull(time((request).created_at), payload_time) AS created_at,
    if(merged, ifNull(time((request).merged_at), payload_time), NULL) AS merged_at,
    if(closed, payload_time, merged_at) AS closed_at,
    -- A fast-forward merge makes no commit.
    if(merged, ifNull((request).merge_commit_sha, (request).last_commit.id), '') AS merge_commit_sha,
    (request).source_project_id AS head_repo_id,
    (request).source_branch AS head_ref,
    (request).target_branch AS base_ref,
    (request).url AS url,
    -- Older versions send no merged_at. A merge is final, so the first merged row wins: its bits are inverted.
    bitXor(
        toUInt64(toUnixTimestamp64Milli(payload_time)) * 2097152
            + multiIf(closed, 1048576, action = 'opened', 0, 524288) + cityHash64(payload) % 524288,
        merged * 0xFFFFFFFFFFFFFFFF) AS version
FROM ${database}.routed_gitlab
WHERE event_type = 'merge_request' AND source = 'gitlab' AND repo_id > 0 AND payload_time > 0 AND id > 0
    -- There is no closed_at either, so a later edit would move it.
    AND (closed OR (request).state <> 'closed');

-- Notes on merge requests, and each account's first approval.
CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_reviews_gitlab TO ${database}.reviews AS
WITH
    JSONExtract(ifNull(payload, ''), 'Tuple(
        object_attributes Tuple(id UInt64, iid UInt64, author_id String, system Bool),
        merge_request Tuple(iid UInt64, author_id String))') AS body,
    event_type = 'note' AS is_note
SELECT
    org,
    source,
    repo_id,
    if(is_note, (body).merge_request.iid, (body).object_attributes.iid) AS number,
    if(is_note, 'comment', 'review') AS kind,
    -- An approval has no id.
    if(is_note, (body).object_attributes.id, cityHash64(entity_id, actor_id)) AS id,
    event_time AS submitted_at,
    actor_id AS reviewer_id,
    actor_id = if(is_note, (body).merge_request.author_id, (body).object_attributes.author_id) AS is_by_author,
    if(is_note, 'commented', 'approved') AS state,
    bitNot(toUInt64(toUnixTimestamp64Milli(event_time)) * 4194304 + cityHash64(payload) % 524288) AS version
FROM ${database}.routed_gitlab
WHERE source = 'gitlab' AND (is_note OR action IN ('approval', 'approved'))
    AND number > 0 AND NOT (body).object_attributes.system;

-- A push has no time, so the time of receipt counts.
CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_commits_gitlab TO ${database}.commits AS
WITH toUInt64(toUnixTimestamp64Milli(event_time)) AS pushed_ms
SELECT
    org,
    source,
    repo_id,
    branch = (body).project.default_branch AS on_default_branch,
    (commit).id AS sha,
    substring((body).ref, 12) AS branch,
    event_time AS pushed_at,
    -- A push lists at most 20 commits.
    pushed_ms * 64 + position AS place,
    ifNull(parseDateTime64BestEffortOrNull(extract((commit).timestamp, '^20[0-9][0-9]-.*'), 3, 'UTC'), event_time) AS authored_at,
    arrayDistinct(arrayMap(
        file -> extract(file, '^(?:.*/)?'),
        arrayConcat((commit).added, (commit).removed, (commit).modified))) AS folders,
    bitNot(pushed_ms * 4194304 + cityHash64(event_id, position) % 4194304) AS version
FROM
(
    SELECT org, source, repo_id, event_id, event_time, JSONExtract(ifNull(payload, ''), 'Tuple(
        ref String,
        project Tuple(default_branch String),
        commits Array(Tuple(
            id String, timestamp String, added Array(String), removed Array(String), modified Array(String))))') AS body
    FROM ${database}.routed_gitlab
    WHERE source = 'gitlab' AND event_type = 'push' AND repo_id > 0
)
ARRAY JOIN (body).commits AS commit, arrayEnumerate((body).commits) AS position
WHERE sha <> '';

CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_deployment_statuses_gitlab TO ${database}.deployment_statuses AS
WITH JSONExtract(ifNull(payload, ''), 'Tuple(
    deployment_id UInt64, environment String, environment_tier String, commit_url String,
    deployable_url Nullable(String))') AS body
SELECT
    org,
    source,
    repo_id,
    (body).deployment_id AS deployment_id,
    -- A status has no id. Those about approvals are left out: they come long before the deployment starts.
    indexOf(['running', 'canceled', 'failed', 'success'], action::String) AS id,
    ['in_progress', 'cancelled', 'failure', 'success'][id] AS state,
    payload_time AS at,
    (body).environment AS environment,
    (body).environment_tier = 'production' AS is_marked_production,
    -- Only the URL has the whole id of the commit.
    extract((body).commit_url, '[^/]*$') AS sha,
    payload_time AS deployment_created_at,
    ifNull((body).deployable_url, (body).commit_url) AS url,
    bitNot(toUInt64(toUnixTimestamp64Milli(payload_time)) * 4194304 + cityHash64(payload) % 524288) AS version
FROM ${database}.routed_gitlab
WHERE source = 'gitlab' AND event_type = 'deployment' AND payload_time > 0 AND id > 0 AND deployment_id > 0;

-- A retried pipeline keeps its id and has no number of the attempt, so its last result counts.
CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_workflow_runs_gitlab TO ${database}.workflow_runs AS
WITH
    JSONExtract(ifNull(payload, ''), 'object_attributes', 'Tuple(
        id UInt64, name Nullable(String), source String, ref String, sha String, created_at String, url String)') AS run,
    indexOf(['skipped', 'canceled', 'failed', 'success'], action::String) AS result
SELECT
    org,
    source,
    repo_id,
    (run).id AS run_id,
    1 AS attempt,
    ifNull((run).name, 'pipeline') AS workflow,
    replaceOne((run).source, 'merge_request_event', 'pull_request') AS event,
    (run).ref AS branch,
    (run).sha AS sha,
    if(result > 0, 'completed', 'in_progress') AS status,
    ['skipped', 'cancelled', 'failure', 'success'][result] AS conclusion,
    ifNull(parseDateTime64BestEffortOrNull(extract((run).created_at, '^20[0-9][0-9]-.*'), 3, 'UTC'), payload_time) AS started_at,
    payload_time AS updated_at,
    (run).url AS url,
    toUInt64(toUnixTimestamp64Milli(payload_time)) * 4194304 + result * 524288 + cityHash64(payload) % 524288 AS version
FROM ${database}.routed_gitlab
WHERE event_type = 'pipeline' AND source = 'gitlab' AND repo_id > 0 AND payload_time > 0 AND run_id > 0;

-- Incidents and tasks are work items.
CREATE MATERIALIZED VIEW IF NOT EXISTS ${database}.fill_issues_gitlab TO ${database}.issues AS
WITH
    text -> parseDateTime64BestEffortOrNull(extract(text, '^20[0-9][0-9]-.*'), 3, 'UTC') AS time,
    JSONExtract(ifNull(payload, ''), 'object_attributes', 'Tuple(
        id UInt64, iid String, title String, description String, type String, state String, url String,
        created_at String, closed_at String, due_date String, moved_to_id UInt64,
        labels Array(Tuple(title String)), assignee_ids Array(String))') AS issue,
    (issue).state = 'closed' AS closed
SELECT
    org,
    source,
    (issue).id AS id,
    repo_id,
    concat('#', (issue).iid) AS issue_key,
    leftUTF8((issue).title, 300) AS title,
    (issue).type AS type,
    if(closed, 'closed', 'open') AS status,
    if(closed, 'done', 'new') AS category,
    (issue).labels.title AS labels,
    (issue).assignee_ids[1] AS assignee_id,
    ifNull(time((issue).created_at), payload_time) AS created_at,
    time((issue).due_date) AS due_at,
    if(closed, time((issue).closed_at), NULL) AS resolved_at,
    toUInt64OrZero(extract((issue).description, '(?i)\\bdeployment: ?(\\d+)')) AS named_deployment,
    (issue).moved_to_id > 0 AS deleted,
    (issue).url AS url,
    toUInt64(toUnixTimestamp64Milli(payload_time)) * 4194304
        + multiIf(closed, 1048576, action = 'opened', 0, 524288) + cityHash64(payload) % 524288 AS version
FROM ${database}.routed_gitlab
WHERE source = 'gitlab' AND event_type IN ('issue', 'work_item') AND repo_id > 0 AND payload_time > 0 AND id > 0;
