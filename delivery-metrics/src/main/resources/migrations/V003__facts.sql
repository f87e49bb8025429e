-- The facts: what the facts module computes from the objects. They are a cache, which the fact store keeps current.
-- Each table stores one record of the package dev.hookline.facts.row.

-- A merged pull request or a direct commit.
CREATE TABLE IF NOT EXISTS ${database}.fact_changes
(
    org                    LowCardinality(String) COMMENT 'organisation',
    source                 LowCardinality(String) COMMENT 'provider, such as github',
    repo_id                UInt64 COMMENT 'id of the repository; it stays when repo_name changes',
    repo_name              String COMMENT 'newest name of the repository',
    kind                   LowCardinality(String) COMMENT 'pull request or commit',
    number                 Nullable(UInt64) COMMENT 'number of the pull request; NULL for a commit',
    id                     String COMMENT 'the provider''s id of the pull request, or the sha of the commit',
    sha                    String COMMENT 'commit that the merge or push made; empty if unknown',
    title                  String COMMENT 'its newest title, as its author wrote it',
    author_login           Nullable(String) COMMENT 'newest login of its author; NULL if unknown',
    author_kind            LowCardinality(String) COMMENT 'human, bot or agent',
    teams                  Array(String) COMMENT 'the one team that it counts for; empty if there is none',
    service                Nullable(String) COMMENT 'service of the deployment that delivered it first; NULL if there is none. For the lead time of a service, use v_service_changes',
    services               Array(String) COMMENT 'all services that it belongs to. Its times are those of the first deployment; for the lead time of a service, use v_service_changes',
    first_commit_at        Nullable(DateTime64(3, 'UTC')) COMMENT 'when its first commit was written; NULL if unknown',
    merged_at              DateTime64(3, 'UTC') COMMENT 'when it was merged, or the commit was pushed',
    deployed_at            Nullable(DateTime64(3, 'UTC')) COMMENT 'first successful production deployment that contains it; NULL if none is known',
    deployment_id          Nullable(String) COMMENT 'id of that deployment; NULL if none is known',
    link_method            LowCardinality(Nullable(String)) COMMENT 'how that deployment was found, such as by commit or by time; NULL if none is known',
    coding_seconds         Nullable(Int64) COMMENT 'from the first commit until it was ready for review; NULL if unknown',
    pickup_seconds         Nullable(Int64) COMMENT 'wait for the first review, or for the merge if there was none; NULL if unknown',
    review_seconds         Nullable(Int64) COMMENT 'from the first review to the merge; NULL if unknown',
    deploy_seconds         Nullable(Int64) COMMENT 'from the merge to the deployment; NULL until it is deployed',
    lead_seconds           Nullable(Int64) COMMENT 'the sum of the four parts; NULL until it is deployed',
    pickup_working_seconds Nullable(Int64) COMMENT 'the part of pickup_seconds within the working hours; NULL if unknown',
    review_working_seconds Nullable(Int64) COMMENT 'the part of review_seconds within the working hours; NULL if unknown',
    issue_keys             Array(String) COMMENT 'issues that it names',
    counted                Bool COMMENT 'whether the lead time counts it',
    why_not                LowCardinality(Nullable(String)) COMMENT 'why it is not counted; NULL if it is',
    url                    String COMMENT 'address of its page at the provider; empty if unknown',
    entity_id              String COMMENT 'entity_id of its events',
    change_key             String COMMENT 'source:repo_id:number, or source:repo_id:sha for a commit',
    assistant              LowCardinality(Nullable(String)) COMMENT 'AI assistant that one of its trailers names; NULL if none does, or the author is no human',
    deployment_keys        Array(String) COMMENT 'for each of its services, the first production deployment that contains it',
    live_services          Array(String) COMMENT 'services that run it now: deployed, and neither rolled back nor reverted there',
    pending_services       Array(String) COMMENT 'its services that deploy its branch, but have not deployed it yet',
    is_live                Bool COMMENT 'whether a service runs it now',
    is_certainly_live      Bool COMMENT 'whether it is live, and that is a guess for none of its live services',
    reverted_at            Nullable(DateTime64(3, 'UTC')) COMMENT 'when its revert was merged; NULL if it has none, or that was reverted too',
    reverted_by            Nullable(String) COMMENT 'change_key of its revert; NULL if it has none',
    failed                 Bool COMMENT 'whether a deployment that delivered it failed',
    scope                  LowCardinality(String) COMMENT 'objects that are computed together, such as ci/github/7',
    row_id                 UInt64 COMMENT 'hash of the columns that identify the fact in its scope',
    version                UInt64 COMMENT 'when the objects were read, in microseconds; the highest version wins',
    writer                 UInt64 COMMENT 'random id of the process that wrote the row',
    is_deleted             UInt8 COMMENT '1 if the fact no longer exists'
)
ENGINE = ReplacingMergeTree(version, is_deleted)
ORDER BY (org, scope, row_id)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456,
    enable_block_number_column = 1, merge_selector_enable_heuristic_to_remove_small_parts_at_right = 0;

-- A change as one of its further services sees it. fact_changes has the service that deployed it first.
CREATE TABLE IF NOT EXISTS ${database}.fact_shared_changes
(
    org                    LowCardinality(String) COMMENT 'organisation',
    source                 LowCardinality(String) COMMENT 'provider, such as github',
    repo_id                UInt64 COMMENT 'repository',
    repo_name              String COMMENT 'newest name of the repository',
    kind                   LowCardinality(String) COMMENT 'pull request or commit',
    number                 Nullable(UInt64) COMMENT 'number of the pull request; NULL for a commit',
    id                     String COMMENT 'the provider''s id of the pull request, or the sha of the commit',
    title                  String COMMENT 'title',
    teams                  Array(String) COMMENT 'the one team that it counts for; empty if there is none',
    issue_keys             Array(String) COMMENT 'issues that it names',
    service                Nullable(String) COMMENT 'the further service; never NULL',
    merged_at              DateTime64(3, 'UTC') COMMENT 'when it was merged, or the commit was pushed',
    deployed_at            Nullable(DateTime64(3, 'UTC')) COMMENT 'first successful production deployment of that service that contains it',
    deployment_id          Nullable(String) COMMENT 'that deployment',
    link_method            LowCardinality(Nullable(String)) COMMENT 'how that deployment was found',
    coding_seconds         Nullable(Int64) COMMENT 'from the first commit until it was ready for review',
    pickup_seconds         Nullable(Int64) COMMENT 'from then to the first review, or to the merge if there was none',
    review_seconds         Nullable(Int64) COMMENT 'from the first review to the merge',
    deploy_seconds         Nullable(Int64) COMMENT 'from the merge to the deployment',
    lead_seconds           Nullable(Int64) COMMENT 'the sum of the four parts; NULL until it is deployed',
    pickup_working_seconds Nullable(Int64) COMMENT 'the part of pickup_seconds within the working hours',
    review_working_seconds Nullable(Int64) COMMENT 'the part of review_seconds within the working hours',
    counted                Bool COMMENT 'whether the lead time of that service counts it',
    why_not                LowCardinality(Nullable(String)) COMMENT 'the reason if it does not',
    url                    String COMMENT 'its page',
    entity_id              String COMMENT 'entity_id of its events',
    change_key             String COMMENT 'source:repo_id:number, or source:repo_id:sha for a commit',
    scope                  LowCardinality(String) COMMENT 'objects that are computed together, such as ci/github/7',
    row_id                 UInt64 COMMENT 'hash of the columns that identify the fact in its scope',
    version                UInt64 COMMENT 'when the objects were read, in microseconds; the highest version wins',
    writer                 UInt64 COMMENT 'random id of the process that wrote the row',
    is_deleted             UInt8 COMMENT '1 if the fact no longer exists'
)
ENGINE = ReplacingMergeTree(version, is_deleted)
ORDER BY (org, scope, row_id)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456,
    enable_block_number_column = 1, merge_selector_enable_heuristic_to_remove_small_parts_at_right = 0;

-- A pull request with its times.
CREATE TABLE IF NOT EXISTS ${database}.fact_pull_requests
(
    org                       LowCardinality(String) COMMENT 'organisation',
    source                    LowCardinality(String) COMMENT 'provider, such as github',
    repo_id                   UInt64 COMMENT 'id of the repository; it stays when repo_name changes',
    repo_name                 String COMMENT 'newest name of the repository',
    number                    UInt64 COMMENT 'number within the repository',
    id                        UInt64 COMMENT 'the provider''s id, as in the entity_id of events',
    title                     String COMMENT 'its newest title, as its author wrote it',
    state                     LowCardinality(String) COMMENT 'open, merged or closed',
    draft                     Bool COMMENT 'whether it is a draft',
    base_ref                  LowCardinality(String) COMMENT 'branch that it goes into',
    author_id                 Nullable(String) COMMENT 'account that opened it; NULL if it was deleted',
    author_login              Nullable(String) COMMENT 'newest login of its author; NULL if unknown',
    author_kind               LowCardinality(String) COMMENT 'human, bot or agent (a coding agent such as Copilot)',
    teams                     Array(String) COMMENT 'the one team that it counts for; empty if there is none',
    created_at                DateTime64(3, 'UTC') COMMENT 'when it was opened',
    ready_at                  Nullable(DateTime64(3, 'UTC')) COMMENT 'when it was ready for review first; NULL if it never was, or was ready before its first event, so that reviews may be missing',
    first_commit_at           Nullable(DateTime64(3, 'UTC')) COMMENT 'when its first commit was written; NULL if no push reported it',
    first_review_at           Nullable(DateTime64(3, 'UTC')) COMMENT 'first review or comment by another human, after ready_at and before it was merged or closed; NULL if there is none',
    approved_at               Nullable(DateTime64(3, 'UTC')) COMMENT 'first approval by another human before the merge; NULL if there is none',
    merged_at                 Nullable(DateTime64(3, 'UTC')) COMMENT 'when it was merged; NULL if it is not',
    is_merge_guessed          Bool COMMENT 'whether only its number in the subject of a pushed commit says that it was merged',
    closed_at                 Nullable(DateTime64(3, 'UTC')) COMMENT 'when it was merged or closed; NULL while it is open',
    deployed_at               Nullable(DateTime64(3, 'UTC')) COMMENT 'first successful production deployment that contains it; NULL if none is known',
    deployment_id             Nullable(String) COMMENT 'id of that deployment; NULL if none is known',
    link_method               LowCardinality(Nullable(String)) COMMENT 'how that deployment was found, such as by commit or by time; NULL if none is known',
    additions                 Nullable(UInt64) COMMENT 'lines added; NULL if unknown',
    deletions                 Nullable(UInt64) COMMENT 'lines deleted; NULL if unknown',
    changed_files             Nullable(UInt64) COMMENT 'files changed; NULL if unknown',
    reviews                   UInt64 COMMENT 'reviews by other humans before the merge, without comments',
    next_actor                Nullable(String) COMMENT 'who must act next: author or reviewers; NULL unless it is known to be open, ready and not approved',
    waiting_since             Nullable(DateTime64(3, 'UTC')) COMMENT 'when the turn of next_actor began; NULL if it waits for nobody',
    last_activity_at          Nullable(DateTime64(3, 'UTC')) COMMENT 'its last update, review or comment; NULL without a next_actor',
    requested_reviewer_logins Array(String) COMMENT 'who is asked for a review; empty without a next_actor',
    requested_teams           Array(String) COMMENT 'teams that are asked for a review; empty without a next_actor',
    knows_requests            Bool COMMENT 'whether these two lists are known',
    coding_seconds            Nullable(Int64) COMMENT 'from the first commit to ready_at; NULL if unknown',
    pickup_seconds            Nullable(Int64) COMMENT 'wait for the first review: from ready_at to that review, or to the merge if there was none; NULL if unknown or not ended',
    review_seconds            Nullable(Int64) COMMENT 'from the first review to the merge; 0 if there was none; NULL if unknown or not ended',
    deploy_seconds            Nullable(Int64) COMMENT 'from the merge to the deployment; NULL until it is deployed',
    lead_seconds              Nullable(Int64) COMMENT 'from the first commit, or else the creation, to the deployment; NULL until it is deployed',
    pickup_working_seconds    Nullable(Int64) COMMENT 'the part of pickup_seconds within the working hours; NULL if unknown',
    review_working_seconds    Nullable(Int64) COMMENT 'the part of review_seconds within the working hours; NULL if unknown',
    work_timezone             LowCardinality(String) DEFAULT 'UTC' COMMENT 'time zone of the working hours of its team, or else of the organisation',
    work_days                 UInt64 DEFAULT 31 COMMENT 'one bit for each working day; bit 0 is Monday',
    work_start_seconds        Int64 COMMENT 'from local midnight to the start of work',
    work_day_seconds          Int64 DEFAULT 86400 COMMENT 'length of a working day',
    counted                   Bool COMMENT 'whether the lead time counts it',
    why_not                   LowCardinality(Nullable(String)) COMMENT 'why it is not counted; NULL if it is',
    url                       String COMMENT 'address of its page at the provider; empty if unknown',
    service                   Nullable(String) COMMENT 'service of the deployment that delivered it first; NULL if there is none',
    services                  Array(String) COMMENT 'all services that it belongs to',
    change_key                String COMMENT 'source:repo_id:number',
    issue_keys                Array(String) COMMENT 'issues that it names',
    assistant                 LowCardinality(Nullable(String)) COMMENT 'AI assistant that one of its trailers names; NULL if none does, or the author is no human',
    head_ref                  String COMMENT 'its branch',
    head_sha                  String COMMENT 'last commit of its branch',
    commit_shas               Array(String) COMMENT 'its merge commit and its own commits, at most 250',
    scope                     LowCardinality(String) COMMENT 'objects that are computed together, such as ci/github/7',
    row_id                    UInt64 COMMENT 'hash of the columns that identify the fact in its scope',
    version                   UInt64 COMMENT 'when the objects were read, in microseconds; the highest version wins',
    writer                    UInt64 COMMENT 'random id of the process that wrote the row',
    is_deleted                UInt8 COMMENT '1 if the fact no longer exists'
)
ENGINE = ReplacingMergeTree(version, is_deleted)
ORDER BY (org, scope, row_id)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456,
    enable_block_number_column = 1, merge_selector_enable_heuristic_to_remove_small_parts_at_right = 0;

-- A deployment with what went wrong after it.
CREATE TABLE IF NOT EXISTS ${database}.fact_deployments
(
    org                    LowCardinality(String) COMMENT 'organisation',
    source                 LowCardinality(String) COMMENT 'provider, such as github',
    repo_id                UInt64 COMMENT 'id of the repository; it stays when repo_name changes',
    repo_name              String COMMENT 'newest name of the repository',
    service                String COMMENT 'service, as in the catalog; otherwise the name of the repository',
    deployment_id          String COMMENT 'the provider''s id of the deployment, workflow run or release',
    method                 LowCardinality(String) COMMENT 'what it was found by: deployment_status, workflow, release, tag, merge or api',
    environment            LowCardinality(String) COMMENT 'environment, as the provider names it',
    is_production          Bool COMMENT 'whether it is a production deployment',
    environment_decided_by LowCardinality(String) COMMENT 'who decided whether the environment is production: catalog, provider, default or nobody',
    sha                    Nullable(String) COMMENT 'deployed commit; NULL if unknown',
    is_sha_guessed         Bool COMMENT 'whether a rollback workflow is only assumed to have restored that commit',
    is_repository_guessed  Bool COMMENT 'whether only the reported commit tells the repository',
    state                  LowCardinality(Nullable(String)) COMMENT 'last state, such as success or failure; never inactive; NULL if none was reported',
    created_at             DateTime64(3, 'UTC') COMMENT 'when it was created',
    succeeded_at           Nullable(DateTime64(3, 'UTC')) COMMENT 'when it succeeded first; NULL if it did not',
    last_failed_at         Nullable(DateTime64(3, 'UTC')) COMMENT 'when it last reported the status failure or error; NULL if it did not',
    failed                 Bool COMMENT 'whether it succeeded and then needed intervention: an incident, a rollback, or a failure afterwards',
    failure                LowCardinality(Nullable(String)) COMMENT 'why it failed: incident, rolled back, reverted, failure status, hotfix or correction; NULL if it did not',
    rolled_back_at         Nullable(DateTime64(3, 'UTC')) COMMENT 'when a rollback replaced it; NULL if none did',
    recovered_at           Nullable(DateTime64(3, 'UTC')) COMMENT 'when a failed deployment was fixed: its incidents were resolved, or else it or the next deployment succeeded; NULL if it did not fail, or has not recovered',
    recovery_seconds       Nullable(Int64) COMMENT 'from its success to its recovery; NULL if it did not fail, or has not recovered',
    incidents              UInt64 COMMENT 'number of its incidents',
    is_rollback            Bool COMMENT 'whether it brought back an older commit',
    is_rework              Bool COMMENT 'whether it was a rollback, a revert or a hotfix, or was made during a failure of its service',
    counted                Bool COMMENT 'whether the DORA metrics count it',
    why_not                LowCardinality(Nullable(String)) COMMENT 'why it is not counted; NULL if it is',
    correction             Nullable(String) COMMENT 'reason of the catalog''s correction of the deployment or its rollout; NULL if there is none',
    url                    String COMMENT 'page of the deployment, such as its log',
    entity_id              String COMMENT 'entity_id of its events, such as deployment:1234; for a workflow run those of the first attempt',
    rollout_id             Nullable(String) COMMENT 'deployment_id of its rollout''s first success; NULL if it is in no rollout',
    teams                  Array(String) COMMENT 'the one team that it counts for; empty if there is none',
    changes                UInt64 COMMENT 'number of changes that it delivered',
    deployment_key         String COMMENT 'opaque id, unique in the organisation',
    scope                  LowCardinality(String) COMMENT 'objects that are computed together, such as ci/github/7',
    row_id                 UInt64 COMMENT 'hash of the columns that identify the fact in its scope',
    version                UInt64 COMMENT 'when the objects were read, in microseconds; the highest version wins',
    writer                 UInt64 COMMENT 'random id of the process that wrote the row',
    is_deleted             UInt8 COMMENT '1 if the fact no longer exists'
)
ENGINE = ReplacingMergeTree(version, is_deleted)
ORDER BY (org, scope, row_id)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456,
    enable_block_number_column = 1, merge_selector_enable_heuristic_to_remove_small_parts_at_right = 0;

-- An incident with the deployment that caused it.
CREATE TABLE IF NOT EXISTS ${database}.fact_incidents
(
    org               LowCardinality(String) COMMENT 'organisation',
    source            LowCardinality(String) COMMENT 'provider, such as github or jira',
    incident_id       String COMMENT 'the provider''s id of the issue or incident',
    issue_key         String COMMENT 'such as acme/shop#12 or SHOP-12',
    title             String COMMENT 'its newest title, as its author wrote it',
    services          Array(String) COMMENT 'services that it may be about: those of its repository, Jira project or PagerDuty service',
    opened_at         DateTime64(3, 'UTC') COMMENT 'when it was opened',
    resolved_at       Nullable(DateTime64(3, 'UTC')) COMMENT 'when it was resolved; NULL while it is open',
    deployment_id     Nullable(String) COMMENT 'production deployment that caused it; NULL if there is none',
    deployment_source LowCardinality(String) COMMENT 'provider of that deployment, as two may use the same id; empty if there is none',
    link_method       LowCardinality(Nullable(String)) COMMENT 'how that was found: correction, named (in its text) or time; NULL if there is none',
    counted           Bool COMMENT 'whether it counts as the failure of a deployment',
    why_not           LowCardinality(Nullable(String)) COMMENT 'why it is not counted; NULL if it is',
    correction        Nullable(String) COMMENT 'reason of the catalog''s correction that decided its cause; NULL if there is none',
    url               String COMMENT 'address of its page at the provider; empty if unknown',
    entity_id         String COMMENT 'entity_id of its events, such as issue:1234 or incident:12',
    service           Nullable(String) COMMENT 'service of the deployment that caused it, or its only service; NULL if there is neither',
    incident_key      String COMMENT 'opaque id, unique in the organisation',
    deployment_key    Nullable(String) COMMENT 'deployment that caused it; NULL if there is none',
    scope             LowCardinality(String) COMMENT 'objects that are computed together, such as ci/github/7',
    row_id            UInt64 COMMENT 'hash of the columns that identify the fact in its scope',
    version           UInt64 COMMENT 'when the objects were read, in microseconds; the highest version wins',
    writer            UInt64 COMMENT 'random id of the process that wrote the row',
    is_deleted        UInt8 COMMENT '1 if the fact no longer exists'
)
ENGINE = ReplacingMergeTree(version, is_deleted)
ORDER BY (org, scope, row_id)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456,
    enable_block_number_column = 1, merge_selector_enable_heuristic_to_remove_small_parts_at_right = 0;

-- A review by a human.
CREATE TABLE IF NOT EXISTS ${database}.fact_reviews
(
    org          LowCardinality(String) COMMENT 'organisation',
    source       LowCardinality(String) COMMENT 'provider, such as github',
    repo_id      UInt64 COMMENT 'id of the repository; it stays when repo_name changes',
    number       UInt64 COMMENT 'number of the pull request',
    id           UInt64 COMMENT 'the provider''s id of the review',
    submitted_at DateTime64(3, 'UTC') COMMENT 'when it was submitted',
    state        LowCardinality(String) COMMENT 'approved, changes_requested, commented or dismissed',
    person       String COMMENT 'reviewer, as in v_accounts',
    teams        Array(String) COMMENT 'the one team that it counts for; empty if there is none',
    services     Array(String) COMMENT 'services of the pull request',
    scope        LowCardinality(String) COMMENT 'objects that are computed together, such as ci/github/7',
    row_id       UInt64 COMMENT 'hash of the columns that identify the fact in its scope',
    version      UInt64 COMMENT 'when the objects were read, in microseconds; the highest version wins',
    writer       UInt64 COMMENT 'random id of the process that wrote the row',
    is_deleted   UInt8 COMMENT '1 if the fact no longer exists'
)
ENGINE = ReplacingMergeTree(version, is_deleted)
ORDER BY (org, scope, row_id)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456,
    enable_block_number_column = 1, merge_selector_enable_heuristic_to_remove_small_parts_at_right = 0;

-- An issue.
CREATE TABLE IF NOT EXISTS ${database}.fact_issues
(
    org              LowCardinality(String) COMMENT 'organisation',
    source           LowCardinality(String) COMMENT 'provider, such as github or jira',
    issue_key        String COMMENT 'such as acme/shop#12 or SHOP-12',
    id               UInt64 COMMENT 'the provider''s id, as in the entity_id of events',
    repo_id          UInt64 COMMENT 'GitHub: repository; Jira: project',
    project          String COMMENT 'GitHub: newest name of the repository; Jira: project key',
    title            String COMMENT 'its newest title, as its author wrote it',
    type             LowCardinality(Nullable(String)) COMMENT 'such as Bug; NULL if it has none',
    is_bug           Bool COMMENT 'whether its type or a label is in the catalog''s issues.bugs',
    is_subtask       Bool COMMENT 'whether it is a sub-task of another issue',
    is_epic          Bool COMMENT 'whether it only holds other issues',
    parent_key       Nullable(String) COMMENT 'its epic, or the issue that it is a part of; NULL if none is known',
    parent_title     Nullable(String) COMMENT 'Jira: title of that parent; NULL if the issue''s events do not have it',
    priority         LowCardinality(Nullable(String)) COMMENT 'such as High; NULL if it has none',
    status           String COMMENT 'GitHub: open or closed; Jira: name of the status',
    category         LowCardinality(String) COMMENT 'new, indeterminate (in progress) or done',
    labels           Array(LowCardinality(String)) COMMENT 'its labels, as the provider spells them',
    created_at       DateTime64(3, 'UTC') COMMENT 'when it was created',
    due_at           Nullable(DateTime64(3, 'UTC')) COMMENT 'when it is due; GitHub: its milestone; NULL if it has no date',
    resolved_at      Nullable(DateTime64(3, 'UTC')) COMMENT 'when it was resolved last; NULL while it is open',
    reopen_count     UInt64 COMMENT 'how often it was reopened',
    lead_seconds     Nullable(Int64) COMMENT 'from its creation to its last resolution; NULL if it has no lead time, as while it is open',
    cycle_seconds    Nullable(Int64) COMMENT 'total time in statuses of the category in progress, until its last resolution; null if it has no lead time, was never in progress, or that time is not known',
    assignee_id      Nullable(String) COMMENT 'account that it is assigned to; NULL if there is none',
    named_deployment Nullable(String) COMMENT 'deployment that its text names, as deployment: 123; NULL if it names none',
    url              String COMMENT 'address of its page at the provider; empty if unknown',
    why_not          LowCardinality(Nullable(String)) COMMENT 'why the metrics of issues leave it out; NULL if they do not',
    scope            LowCardinality(String) COMMENT 'objects that are computed together, such as ci/github/7',
    row_id           UInt64 COMMENT 'hash of the columns that identify the fact in its scope',
    version          UInt64 COMMENT 'when the objects were read, in microseconds; the highest version wins',
    writer           UInt64 COMMENT 'random id of the process that wrote the row',
    is_deleted       UInt8 COMMENT '1 if the fact no longer exists',
    -- An event finds the stored facts of its run or issue.
    INDEX by_id id TYPE bloom_filter(0.001) GRANULARITY 1
)
ENGINE = ReplacingMergeTree(version, is_deleted)
ORDER BY (org, scope, row_id)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456,
    enable_block_number_column = 1, merge_selector_enable_heuristic_to_remove_small_parts_at_right = 0;

-- A change of an issue's status or resolution.
CREATE TABLE IF NOT EXISTS ${database}.fact_issue_transitions
(
    org           LowCardinality(String) COMMENT 'organisation',
    source        LowCardinality(String) COMMENT 'provider, such as github or jira',
    issue_key     String COMMENT 'such as acme/shop#12 or SHOP-12',
    id            UInt64 COMMENT 'the provider''s id of the issue',
    at            DateTime64(3, 'UTC') COMMENT 'when it changed',
    field         LowCardinality(String) COMMENT 'status or resolution',
    from_id       Nullable(String) COMMENT 'value before; Jira: its id; NULL if there was none',
    to_id         Nullable(String) COMMENT 'value after; Jira: its id; NULL if there is none',
    from_name     Nullable(String) COMMENT 'name of the value before; NULL if there was none, or it is unknown',
    to_name       Nullable(String) COMMENT 'name of the value after; NULL if there is none, or it is unknown',
    from_category LowCardinality(Nullable(String)) COMMENT 'category of the status before: new, indeterminate (in progress) or done; NULL if unknown',
    to_category   LowCardinality(Nullable(String)) COMMENT 'category of the status after; NULL for a resolution, or if it is unknown',
    from_seconds  Int64 COMMENT 'stay_seconds, but 0 if the start was not seen',
    stay_seconds  Nullable(Int64) COMMENT 'how long it had the value before; NULL if the start was not seen',
    scope         LowCardinality(String) COMMENT 'objects that are computed together, such as ci/github/7',
    row_id        UInt64 COMMENT 'hash of the columns that identify the fact in its scope',
    version       UInt64 COMMENT 'when the objects were read, in microseconds; the highest version wins',
    writer        UInt64 COMMENT 'random id of the process that wrote the row',
    is_deleted    UInt8 COMMENT '1 if the fact no longer exists',
    -- An event finds the stored facts of its run or issue.
    INDEX by_id id TYPE bloom_filter(0.001) GRANULARITY 1
)
ENGINE = ReplacingMergeTree(version, is_deleted)
ORDER BY (org, scope, row_id)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456,
    enable_block_number_column = 1, merge_selector_enable_heuristic_to_remove_small_parts_at_right = 0;

-- An attempt of a workflow run.
CREATE TABLE IF NOT EXISTS ${database}.fact_workflow_runs
(
    org            LowCardinality(String) COMMENT 'organisation',
    source         LowCardinality(String) COMMENT 'provider, such as github',
    repo_id        UInt64 COMMENT 'id of the repository; it stays when repo_name changes',
    repo_name      LowCardinality(String) COMMENT 'newest name of the repository',
    run_id         UInt64 COMMENT 'run; a re-run keeps the id',
    attempt        UInt64 COMMENT 'number of the attempt, from 1',
    workflow       LowCardinality(String) COMMENT 'name of the workflow',
    workflow_id    UInt64 COMMENT 'the provider''s id of the workflow; 0 if it sends none',
    event          LowCardinality(String) COMMENT 'what started it, such as push or pull_request',
    branch         String COMMENT 'branch that it ran for',
    conclusion     LowCardinality(Nullable(String)) COMMENT 'such as success, failure, cancelled or action_required; NULL until it is completed',
    started_at     DateTime64(3, 'UTC') COMMENT 'when the attempt was requested',
    finished_at    Nullable(DateTime64(3, 'UTC')) COMMENT 'when it was completed; NULL while it runs',
    queued_seconds Nullable(Int64) COMMENT 'the time in which no job ran and one waited for a runner; NULL if unknown',
    run_seconds    Nullable(Int64) COMMENT 'the time in which at least one job ran; without known jobs, the provider''s duration; NULL while it runs',
    url            String COMMENT 'address of its page at the provider; empty if unknown',
    head_sha       String COMMENT 'commit that it ran for',
    scope          LowCardinality(String) COMMENT 'objects that are computed together, such as ci/github/7',
    row_id         UInt64 COMMENT 'hash of the columns that identify the fact in its scope',
    version        UInt64 COMMENT 'when the objects were read, in microseconds; the highest version wins',
    writer         UInt64 COMMENT 'random id of the process that wrote the row',
    is_deleted     UInt8 COMMENT '1 if the fact no longer exists',
    -- An event finds the stored facts of its run or issue.
    INDEX by_run_id run_id TYPE bloom_filter(0.001) GRANULARITY 1
)
ENGINE = ReplacingMergeTree(version, is_deleted)
ORDER BY (org, scope, row_id)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456,
    enable_block_number_column = 1, merge_selector_enable_heuristic_to_remove_small_parts_at_right = 0;

-- A job that has started or ended.
--
-- Jobs are most of the facts. The top byte of row_id stands for the quarter in which the job began, so the jobs of a
-- quarter lie together, and the index lets FINAL skip the other quarters. No result depends on that byte.
-- A scope has rows in each quarter, hence the small granules.
CREATE TABLE IF NOT EXISTS ${database}.fact_workflow_jobs
(
    org            LowCardinality(String) COMMENT 'organisation',
    source         LowCardinality(String) COMMENT 'provider, such as github',
    repo_id        UInt64 COMMENT 'id of the repository; it stays when repo_name changes',
    repo_name      LowCardinality(String) COMMENT 'newest name of the repository',
    run_id         UInt64 COMMENT 'run, as in v_workflow_runs; for a job of a child pipeline, the topmost parent',
    attempt        UInt64 COMMENT 'attempt of the run',
    workflow       LowCardinality(String) COMMENT 'name of the workflow',
    job_id         UInt64 COMMENT 'the provider''s id',
    job            LowCardinality(String) COMMENT 'name of the job',
    conclusion     LowCardinality(Nullable(String)) COMMENT 'such as success, failure or cancelled; NULL while it runs',
    started_at     Nullable(DateTime64(3, 'UTC')) COMMENT 'when a runner started it; NULL if it never had a runner',
    finished_at    Nullable(DateTime64(3, 'UTC')) COMMENT 'when it ended; NULL while it runs',
    queued_seconds Nullable(Int64) COMMENT 'how long it waited for a runner; NULL if unknown',
    run_seconds    Nullable(Int64) COMMENT 'how long it ran; NULL while it runs, or if it never had a runner',
    is_flaky       Bool COMMENT 'whether it failed, and then passed on the same commit',
    url            String COMMENT 'its page; empty if unknown',
    scope          LowCardinality(String) COMMENT 'objects that are computed together, such as ci/github/7',
    row_id         UInt64 COMMENT 'the quarter, and a hash of the columns that identify the fact in its scope',
    version        UInt64 COMMENT 'when the objects were read, in microseconds; the highest version wins',
    writer         UInt64 COMMENT 'random id of the process that wrote the row',
    is_deleted     UInt8 COMMENT '1 if the fact no longer exists',
    INDEX by_finished_at finished_at TYPE minmax GRANULARITY 1,
    -- An event finds the stored facts of its run or issue.
    INDEX by_run_id run_id TYPE bloom_filter(0.001) GRANULARITY 1
)
ENGINE = ReplacingMergeTree(version, is_deleted)
ORDER BY (org, bitShiftRight(row_id, 56), scope, row_id)
SETTINGS index_granularity = 2048, non_replicated_deduplication_window = 0,
    min_free_disk_bytes_to_perform_insert = 268435456, enable_block_number_column = 1,
    merge_selector_enable_heuristic_to_remove_small_parts_at_right = 0;

-- A service with its repository, or with its Jira project.
CREATE TABLE IF NOT EXISTS ${database}.fact_services
(
    org        LowCardinality(String) COMMENT 'organisation',
    service    String COMMENT 'service, as in v_deployments',
    team       String COMMENT 'team that owns it; empty if the catalog names none',
    source     LowCardinality(String) COMMENT 'provider, such as github or jira; empty if the repository is unknown',
    repo_id    UInt64 COMMENT 'its repository or Jira project',
    repo_name  String COMMENT 'newest name of that repository or project',
    scope      LowCardinality(String) COMMENT 'objects that are computed together, such as ci/github/7',
    row_id     UInt64 COMMENT 'hash of the columns that identify the fact in its scope',
    version    UInt64 COMMENT 'when the objects were read, in microseconds; the highest version wins',
    writer     UInt64 COMMENT 'random id of the process that wrote the row',
    is_deleted UInt8 COMMENT '1 if the fact no longer exists'
)
ENGINE = ReplacingMergeTree(version, is_deleted)
ORDER BY (org, scope, row_id)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456,
    enable_block_number_column = 1;

-- A person's membership of a team.
CREATE TABLE IF NOT EXISTS ${database}.fact_teams
(
    org          LowCardinality(String) COMMENT 'organisation',
    team         String COMMENT 'short name (slug) of the team',
    person       String COMMENT 'member, as in v_accounts',
    member_from  DateTime64(3, 'UTC') COMMENT 'start of the membership; 1970 for members from before the first event',
    member_until Nullable(DateTime64(3, 'UTC')) COMMENT 'end of the membership; NULL for current members',
    scope        LowCardinality(String) COMMENT 'objects that are computed together, such as ci/github/7',
    row_id       UInt64 COMMENT 'hash of the columns that identify the fact in its scope',
    version      UInt64 COMMENT 'when the objects were read, in microseconds; the highest version wins',
    writer       UInt64 COMMENT 'random id of the process that wrote the row',
    is_deleted   UInt8 COMMENT '1 if the fact no longer exists'
)
ENGINE = ReplacingMergeTree(version, is_deleted)
ORDER BY (org, scope, row_id)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456,
    enable_block_number_column = 1;

-- An account that is a coding agent, by the catalog or by its defaults.
CREATE TABLE IF NOT EXISTS ${database}.fact_agents
(
    org        LowCardinality(String) COMMENT 'organisation',
    source     LowCardinality(String) COMMENT 'provider, such as github',
    account_id String COMMENT 'the provider''s id of the account',
    scope      LowCardinality(String) COMMENT 'objects that are computed together, such as ci/github/7',
    row_id     UInt64 COMMENT 'hash of the columns that identify the fact in its scope',
    version    UInt64 COMMENT 'when the objects were read, in microseconds; the highest version wins',
    writer     UInt64 COMMENT 'random id of the process that wrote the row',
    is_deleted UInt8 COMMENT '1 if the fact no longer exists'
)
ENGINE = ReplacingMergeTree(version, is_deleted)
ORDER BY (org, scope, row_id)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456,
    enable_block_number_column = 1;

-- The last update of each scope.
CREATE TABLE IF NOT EXISTS ${database}.fact_scopes
(
    org      LowCardinality(String) COMMENT 'organisation',
    scope    LowCardinality(String) COMMENT 'objects that are computed together, such as ci/github/7',
    state    LowCardinality(String) COMMENT 'writing (its facts may be half updated), written or failed',
    error    String COMMENT 'why it failed; empty if it did not',
    version  UInt64 COMMENT 'when the objects were read, in microseconds; the highest version wins',
    writer   UInt64 COMMENT 'random id of the process that wrote the row',
    checksum UInt64 COMMENT 'sum of bitXor(row_id, version) over the facts that the update left'
)
ENGINE = ReplacingMergeTree(version)
ORDER BY (org, scope)
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456,
    enable_block_number_column = 1, merge_selector_enable_heuristic_to_remove_small_parts_at_right = 0;

-- How far the facts are current. The progress of an organisation is the highest current_at of its row and the row for all.
CREATE TABLE IF NOT EXISTS ${database}.fact_progress
(
    org        String COMMENT 'organisation; empty in the row that holds for all organisations',
    current_at DateTime64(3, 'UTC') COMMENT 'objects inserted before this time are in the facts, unless their scope failed'
)
ENGINE = ReplacingMergeTree(current_at)
PRIMARY KEY tuple()
ORDER BY org
SETTINGS non_replicated_deduplication_window = 0, min_free_disk_bytes_to_perform_insert = 268435456;
