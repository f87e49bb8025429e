-- Pull requests with all their times, and the deployment that delivered each.
--
-- The lead time has four parts, which add up:
--
--   first commit ── coding ──► ready ── pickup ──► first review ── review ──► merged ── deploy ──► deployed
CREATE MATERIALIZED VIEW ${database}.v_pull_requests
REFRESH EVERY 30 SECOND DEPENDS ON ${database}.deployments, ${database}.v_teams
(
    org             LowCardinality(String) COMMENT 'organisation',
    source          LowCardinality(String) COMMENT 'provider, such as github',
    repo_id         UInt64 COMMENT 'repository',
    repo_name       String COMMENT 'newest name of the repository',
    number          UInt64 COMMENT 'number within the repository',
    id              UInt64 COMMENT 'the provider''s id, as in the entity_id of events',
    title           String COMMENT 'title',
    state           LowCardinality(String) COMMENT 'open, merged or closed',
    draft           Bool COMMENT 'whether it is a draft',
    base_ref        LowCardinality(String) COMMENT 'branch that it goes into',
    author_id       Nullable(String) COMMENT 'account that opened it; NULL if it was deleted',
    author_login    Nullable(String) COMMENT 'newest login of that account',
    author_kind     LowCardinality(String) COMMENT 'human, bot or agent (a coding agent such as Copilot)',
    teams           Array(String) COMMENT 'teams of its author when it was opened',
    created_at      DateTime64(3, 'UTC') COMMENT 'when it was opened',
    ready_at        Nullable(DateTime64(3, 'UTC')) COMMENT 'when it was ready for review first; NULL if it was a draft all the time',
    first_commit_at Nullable(DateTime64(3, 'UTC')) COMMENT 'when its first commit was written; NULL if no push reported it',
    first_review_at Nullable(DateTime64(3, 'UTC')) COMMENT 'first review or comment by another human, after ready_at and before it was merged or closed',
    approved_at     Nullable(DateTime64(3, 'UTC')) COMMENT 'first approval by another human before the merge',
    merged_at       Nullable(DateTime64(3, 'UTC')) COMMENT 'when it was merged',
    closed_at       Nullable(DateTime64(3, 'UTC')) COMMENT 'when it was merged or closed',
    deployed_at     Nullable(DateTime64(3, 'UTC')) COMMENT 'first successful production deployment that contains it',
    deployment_id   Nullable(String) COMMENT 'that deployment',
    link_method     LowCardinality(Nullable(String)) COMMENT 'how it was found: by commit, or by time if a commit is unknown',
    additions       Nullable(UInt64) COMMENT 'lines added; NULL if unknown',
    deletions       Nullable(UInt64) COMMENT 'lines deleted; NULL if unknown',
    changed_files   Nullable(UInt64) COMMENT 'files changed; NULL if unknown',
    reviews         UInt64 COMMENT 'reviews by other humans before the merge, without comments',
    coding_seconds  Nullable(Int64) COMMENT 'from the first commit to ready_at',
    pickup_seconds  Nullable(Int64) COMMENT 'from ready_at to the first review, or to the merge if there was none',
    review_seconds  Nullable(Int64) COMMENT 'from the first review to the merge; 0 if there was none',
    deploy_seconds  Nullable(Int64) COMMENT 'from the merge to the deployment',
    lead_seconds    Nullable(Int64) COMMENT 'from the first commit, or else the creation, to the deployment',
    counted         Bool COMMENT 'whether the lead time counts it',
    why_not         LowCardinality(Nullable(String)) COMMENT 'the reason if it does not',
    url             String COMMENT 'its page'
)
ENGINE = MergeTree ORDER BY (org, created_at, repo_id, number) EMPTY AS
WITH
    -- Joins compare hashes of keys, which is several times faster than comparing their columns.
    requests AS
    (
        SELECT
            *, cityHash64(org, source, repo_id, number) AS pull_request,
            cityHash64(org, source, id) AS id_hash,
            cityHash64(org, source, author_id) AS author,
            cityHash64(org, source, head_repo_id, head_ref) AS branch,
            cityHash64(org, source, repo_id, merge_commit_sha) AS commit
        FROM ${database}.pull_requests FINAL
    ),
    -- If the first change ends a draft, it was opened as one.
    drafts AS
    (
        SELECT cityHash64(org, source, pull_request_id) AS id_hash,
            argMin(action, (at, action)) AS first_draft_change,
            minIf(toNullable(at), action = 'ready_for_review') AS draft_ended_at
        FROM ${database}.pull_request_changes FINAL
        WHERE action IN ('ready_for_review', 'converted_to_draft')
        GROUP BY id_hash
    ),
    accounts AS
    (
        SELECT cityHash64(org, source, account_id) AS account, login, kind, cityHash64(org, person) AS person, teams
        FROM ${database}.v_accounts
        LEFT JOIN
        (
            SELECT org, person, groupArray((team, member_from, member_until)) AS teams
            FROM ${database}.v_teams GROUP BY org, person
        ) AS memberships USING (org, person)
    ),
    reviews AS
    (
        SELECT pull_request, arraySort(groupArray((submitted_at, person, kind = 'review', state = 'approved', precedes_close))) AS reviews
        FROM
        (
            SELECT cityHash64(org, source, repo_id, number) AS pull_request,
                cityHash64(org, source, reviewer_id) AS account, submitted_at, kind, state, precedes_close
            FROM ${database}.reviews FINAL WHERE NOT deleted
        ) AS review
        INNER JOIN (SELECT account, person FROM accounts WHERE kind = 'human') AS reviewer USING (account)
        GROUP BY pull_request
    ),
    -- A branch name is used again: a commit belongs to the first pull request that was closed after its push.
    branch_commits AS
    (
        SELECT request.pull_request AS pull_request, commit.repository AS repository, commit.authored_at AS authored_at,
            commit.paths AS paths
        FROM
        (
            SELECT cityHash64(org, source, repo_id, branch) AS branch, cityHash64(org, source, repo_id) AS repository,
                pushed_at, authored_at, paths
            FROM ${database}.first_pushed_commits WHERE NOT on_default_branch
                -- GitLab also lists the commits that a merge or rebase brings from the default branch.
                AND (source <> 'gitlab' OR cityHash64(org, repo_id, sha) NOT IN (
                    SELECT cityHash64(org, repo_id, sha) AS pushed FROM ${database}.commits WHERE source = 'gitlab'
                    GROUP BY pushed HAVING min((pushed_at, on_default_branch)).2))
        ) AS commit
        ASOF INNER JOIN
        (
            -- Of several that are open, the oldest gets the commits. ASOF JOIN would take any of them.
            SELECT argMin(pull_request, id) AS pull_request, branch,
                ifNull(closed_at, toDateTime64('2200-01-01', 3, 'UTC')) AS open_until
            FROM requests GROUP BY branch, open_until
        ) AS request ON commit.branch = request.branch AND commit.pushed_at <= request.open_until
    ),
    services AS
    (
        SELECT DISTINCT cityHash64(org, source, repo_id) AS repository, service, path
        FROM ${database}.deployments WHERE is_delivery
    ),
    -- A deployment delivers a merge if its commit is the merge commit or a later one of the default branch. If one of the
    -- two is not known there, the times decide: it delivers what was merged before its creation. So each merge looks for
    -- the next deployment on one or two lines, whose points are places on the branch or times.
    merges AS
    (
        SELECT
            pull_request, service,
            arrayJoin(if(
                place > 0,
                [('commit', place), ('unknown commit', merged_ms)],
                [('any commit', merged_ms)])) AS point,
            cityHash64(repository, service, point.1) AS line, point.2 AS position
        FROM
        (
            SELECT pull_request, commit, cityHash64(org, source, repo_id) AS repository,
                toUInt64(toUnixTimestamp64Milli(assumeNotNull(merged_at))) AS merged_ms
            FROM requests WHERE merged_at IS NOT NULL
        ) AS request
        INNER JOIN services USING (repository)
        LEFT JOIN
        (
            SELECT cityHash64(org, source, repo_id, sha) AS commit, place, paths
            FROM ${database}.first_pushed_commits WHERE on_default_branch
        ) AS merge_commit USING (commit)
        LEFT JOIN
        (
            SELECT pull_request, groupUniqArrayArray(paths) AS branch_paths
            FROM branch_commits WHERE repository IN (SELECT repository FROM services WHERE path <> '')
            GROUP BY pull_request
        ) AS changed USING (pull_request)
        -- A service with a folder gets only what changes that folder.
        WHERE path = '' OR empty(arrayConcat(paths, branch_paths) AS all_paths)
            OR arrayExists(entry -> startsWith(entry, path) OR (match(entry, '(^|/)$') AND startsWith(path, entry)), all_paths)
    ),
    deliveries AS
    (
        SELECT
            deployment_id, succeeded_at,
            -- With the length first, ids of digits sort like numbers.
            (assumeNotNull(succeeded_at), length(deployment_id), deployment_id) AS rank,
            arrayJoin([
                if(place > 0, ('commit', place), ('unknown commit', created_ms)),
                ('any commit', created_ms)]) AS point,
            cityHash64(cityHash64(org, source, repo_id), service, point.1) AS line, point.2 AS position
        FROM
        (
            SELECT *, toUInt64(toUnixTimestamp64Milli(created_at)) AS created_ms
            FROM ${database}.deployments WHERE is_delivery AND NOT is_rollback
        )
    ),
    delivered AS
    (
        SELECT
            merge.pull_request AS pull_request,
            min(delivery.succeeded_at) AS deployed_at,
            argMin(toNullable(delivery.deployment_id), delivery.rank) AS deployment_id,
            argMin(toNullable(if(merge.point.1 = 'commit', 'commit', 'time')), delivery.rank) AS link_method
        FROM merges AS merge
        ASOF INNER JOIN
        (
            -- Without those that a later one overtook, the next one on the line is the first one that succeeded.
            SELECT *, position > max(position) OVER (
                PARTITION BY line ORDER BY rank
                ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS is_new
            FROM deliveries
            QUALIFY is_new
        ) AS delivery ON merge.line = delivery.line AND merge.position <= delivery.position
        GROUP BY pull_request
    ),
    least(created_at, ifNull(first_commit_at, created_at)) AS started_at,
    multiIf(
        first_draft_change = 'ready_for_review', draft_ended_at,
        first_draft_change = '' AND draft AND merged_at IS NULL, NULL,
        created_at) AS became_ready_at,
    -- The end of a draft is dated by the last change of the pull request, which may be seconds later.
    if(became_ready_at > merged_at, merged_at, became_ready_at) AS ready_at,
    arrayFilter(
        review -> review.2 <> person AND ifNull(review.1 <= ifNull(merged_at, closed_at), true),
        -- A time of receipt may be after the merge, although the review was given before it.
        arrayMap(
            review -> (if(review.5, least(review.1, coalesce(merged_at, closed_at, review.1)), review.1), review.2, review.3, review.4),
            reviewed.reviews)) AS reviews_by_others
SELECT
    org, source, repo_id, repo_name, number, id, title, state, draft, base_ref,
    nullIf(request.author_id, '') AS author_id,
    nullIf(if(login <> '', login, request.author_login), '') AS author_login,
    if(kind <> '', kind, if(author_is_bot, 'bot', 'human')) AS author_kind,
    arraySort(arrayDistinct(arrayFilter(
        period -> period.2 <= created_at AND ifNull(created_at < period.3, true), account.teams).1)) AS teams,
    created_at, ready_at, first_commit_at,
    arrayFirstOrNull(at -> ifNull(at >= ready_at, false), reviews_by_others.1) AS first_review_at,
    arrayFirstOrNull((at, approved) -> approved, reviews_by_others.1, reviews_by_others.4) AS approved_at,
    merged_at, closed_at, deployed_at, deployment_id, link_method,
    additions, deletions, changed_files,
    arrayCount(review -> review.3, reviews_by_others) AS reviews,
    dateDiff('second', started_at, ready_at) AS coding_seconds,
    dateDiff('second', ready_at, ifNull(first_review_at, merged_at)) AS pickup_seconds,
    dateDiff('second', ifNull(first_review_at, merged_at), merged_at) AS review_seconds,
    dateDiff('second', merged_at, deployed_at) AS deploy_seconds,
    dateDiff('second', started_at, deployed_at) AS lead_seconds,
    deployed_at IS NOT NULL AND author_kind <> 'bot' AS counted,
    multiIf(
        counted, NULL,
        author_kind = 'bot', 'bot',
        merged_at IS NOT NULL, 'not deployed yet',
        state = 'closed', 'closed without a merge',
        draft, 'draft',
        'not merged yet') AS why_not,
    url
FROM requests AS request
LEFT JOIN
(
    SELECT org, source, repo_id, name AS repo_name FROM ${database}.repositories FINAL
) AS repository USING (org, source, repo_id)
LEFT JOIN accounts AS account ON request.author = account.account
LEFT JOIN drafts USING (id_hash)
LEFT JOIN reviews AS reviewed USING (pull_request)
LEFT JOIN
(
    SELECT pull_request, min(toNullable(authored_at)) AS first_commit_at FROM branch_commits GROUP BY pull_request
) AS written USING (pull_request)
LEFT JOIN delivered USING (pull_request)
SETTINGS query_plan_join_swap_table = 'false';
