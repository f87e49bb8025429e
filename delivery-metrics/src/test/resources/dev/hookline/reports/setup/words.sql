INSERT INTO repositories (org, source, repo_id, name, default_branch, version)
SELECT 'acme', *, 'main', 2 FROM values(
    ('github', 1, 'acme/shop'), ('github', 2, 'acme/tokio'), ('github', 3, 'acme/docs'), ('jira', 4, 'OPS'));
INSERT INTO repositories (org, source, repo_id, name, is_archived) VALUES ('acme', 'github', 9, 'acme/retired', true);
INSERT INTO tags (org, source, repo_id, name, pushed_at) VALUES ('acme', 'github', 9, 'old-9.0.0', '2026-03-10');
INSERT INTO workflow_runs (org, source, repo_id, run_id, workflow, branch, conclusion, updated_at)
VALUES ('acme', 'github', 9, 99, 'Deploy', 'main', 'success', '2026-03-10');
INSERT INTO deployment_statuses (org, source, repo_id, state, id, environment, is_marked_production, deployment_id, sha, at, deployment_created_at)
SELECT 'acme', 'github', 1, 'success', *, toString(c1), leftPad(toString(c1), 40, 'a'), toDateTime('2026-03-02', 'UTC') + c1 * 3600 AS at, at
FROM values(
    (1, 'frankfurt', 0), (2, 'frankfurt', 0), (3, 'frankfurt', 0), (4, 'blue', 0), (5, 'blue', 0),
    (6, 'green', 1), (7, 'staging', 0), (8, 'pr-812', 0), (9, 'pr-813', 0));
INSERT INTO tags (org, source, repo_id, name, pushed_at, sha)
SELECT 'acme', 'github', c1, c2, toDateTime(c3, 'UTC'), lower(hex(SHA1(c2))) FROM values(
    (1, 'v1.0.0', '2026-03-10'), (1, 'deploy-7', '2026-03-10'), (1, 'deploy-8', '2026-03-11'),
    (2, 'v0.1.0', '2018-02-07'), (2, 'tokio-1.53.0', '2026-02-01'), (2, 'tokio-1.53.1', '2026-03-01'),
    (2, 'tokio-1.54.0-rc.1', '2026-03-02'), (2, 'tokio-util-0.7.1', '2026-03-03'));
INSERT INTO workflow_runs (org, source, repo_id, attempt, event, branch, status, conclusion, run_id, workflow, sha, started_at, updated_at)
SELECT 'acme', 'github', 3, 1, 'push', 'main', 'completed', 'success', number + 1,
    ['Deploy "it": {a, b} #1', 'CI', 'lint'][number % 3 + 1], leftPad(toString(number), 40, 'b'),
    toDateTime('2026-03-02', 'UTC') + number * 3600 AS at, at
FROM numbers(6);
INSERT INTO workflow_jobs (org, source, repo_id, run_id, attempt, id, name, status, conclusion, created_at, completed_at)
SELECT org, source, repo_id, run_id, attempt, run_id, 'to-production', status, conclusion, started_at, updated_at
FROM workflow_runs WHERE workflow = 'CI';
INSERT INTO issues (org, source, repo_id, status, category, id, type, labels, resolution, close_reason, issue_key, created_at, resolved_at)
SELECT 'acme', 'jira', 4, if(c4 = '', 'Open', 'Done'), if(c4 = '', 'new', 'done'), *, concat('OPS-', toString(c1)),
    toDateTime('2026-03-03', 'UTC') AS at, if(c4 = '', NULL, at + 60)
FROM values(
    (1, 'Bug', ['type::outage', 'frontend'], 'Done', 'completed'), (2, 'Bug', [], 'Verworfen', 'completed'),
    (3, 'Bug', [], 'Duplicate', 'duplicate'), (4, 'Incident', [], '', ''));
INSERT INTO incident_reports (org, source, id, service, opened_at)
SELECT 'acme', 'api', *, toDateTime('2026-03-03', 'UTC') FROM values(('i1', 'Storefront'), ('i2', 'shop'));
INSERT INTO service_alerts (org, source, id, severity, labels, started_at, resolved_at)
SELECT 'acme', 'alertmanager', *, ['app=acme/shop'], toDateTime('2026-03-03', 'UTC') AS at, at + 60
FROM values(('a1', 'major'), ('a2', 'major'), ('a3', 'warning'));
INSERT INTO accounts (org, source, kind, account_id, login)
SELECT 'acme', 'github', 'human', * FROM values(('1', 'ada'), ('2', 'grace'), ('3', 'builder'), ('4', 'jan-bot'));
INSERT INTO reviews (org, source, repo_id, number, kind, state, submitted_at, id, reviewer_id, is_by_outsider)
SELECT 'acme', 'github', 1, 1, 'review', 'approved', toDateTime('2026-03-01 11:00:00', 'UTC'), c1, toString(c1), c2
FROM values((1, false), (2, true), (3, false), (4, false));
INSERT INTO pull_requests (org, source, repo_id, number, id, author_id, state, base_ref, merge_commit_sha, created_at, merged_at, closed_at)
SELECT 'acme', 'github', 1, 1, 1, '1', 'merged', 'main', repeat('c', 40),
    toDateTime('2026-03-01 10:00:00', 'UTC') AS at, at + 7200, at + 7200;
