INSERT INTO repositories (org, source, repo_id, name, default_branch, version)
SELECT *, 'main', 2 FROM values(
    ('clone', 'git', 1, 'acme/sdk'), ('squash', 'git', 1, 'acme/sdk'), ('robot', 'github', 1, 'acme/gui'), ('person', 'github', 1, 'acme/gui'),
    ('few', 'github', 1, 'acme/gui'), ('quick-team', 'github', 1, 'acme/gui'), ('gitea', 'gitea', 1, 'acme/shop'),
    ('argo', 'github', 1, 'acme/orders'), ('argo', 'github', 2, 'acme/fleet'),
    ('namesake', 'github', 1, 'acme/orders'), ('namesake', 'github', 2, 'acme/fleet'), ('teams', 'github', 1, 'acme/shop'));
INSERT INTO catalogs (org, document, version)
SELECT *, 1 FROM values(
    ('clone', '{"deployments": [{"by": "tag"}]}'),
    ('teams', '{"teams": {"core": ["github:ada"], "web": ["github:grace"]}}'));
-- Each day of the clone ends with a release. A robot commits 30 s before each release, and on five days a person also
-- commits 20 hours before it.
INSERT INTO commits (org, source, repo_id, event_id, position, sha, parents, on_default_branch, branch, is_new, author, subject, pushed_at, authored_at)
SELECT 'clone', 'git', 1, 'import', n, lower(hex(SHA1(toString(n)))), if(n = 1, [], [lower(hex(SHA1(toString(n - 1))))]), true, 'main', true,
    if(is_robot, 'SDK Tools', 'Ada'), concat('Change ', toString(n)), toDateTime('2026-10-01', 'UTC') + day * 86400 - if(is_robot, 30, 72000) AS at, at
FROM (SELECT number + 1 AS n, number >= 10 OR number % 2 = 1 AS is_robot, if(number < 10, intDiv(number, 2), number - 5) AS day FROM numbers(30));
INSERT INTO tags (org, source, repo_id, name, sha, pushed_at)
SELECT org, source, repo_id, concat('v1.0.', toString(position)), sha, pushed_at + 30 FROM commits WHERE author = 'SDK Tools';
INSERT INTO commits (org, source, repo_id, event_id, sha, on_default_branch, branch, subject, pull_request_numbers, pushed_at, authored_at)
SELECT 'squash', 'git', 1, 'import', repeat('a', 40), true, 'main', 'Fix (#12)', ['12'], toDateTime('2026-10-05', 'UTC') AS at, at;
INSERT INTO tags (org, source, repo_id, name, sha, pushed_at)
SELECT org, source, repo_id, 'v1.0.0', sha, pushed_at + 5 * 3600 FROM commits WHERE org = 'squash';
-- The account checker comments on each pull request after 3 s. A person reviews it after 46 hours, or in the quick team after 20 s.
INSERT INTO accounts (org, source, kind, account_id, login)
SELECT arrayJoin(['robot', 'person', 'few', 'quick-team', 'teams']), 'github', 'human', * FROM values(('1', 'ada'), ('2', 'grace'), ('3', 'checker'));
INSERT INTO pull_requests (org, source, repo_id, number, id, author_id, state, base_ref, created_at)
SELECT arrayJoin(['robot', 'person', 'few', 'quick-team']) AS name, 'github', 1, number + 1, number + 1, '1', 'open', 'main', toDateTime('2026-10-01', 'UTC')
FROM numbers(20) WHERE name <> 'few' OR number > 0;
INSERT INTO reviews (org, source, repo_id, number, id, kind, state, reviewer_id, submitted_at)
SELECT org, source, repo_id, number, number * 10 + reviewer, 'review', 'commented', toString(reviewer),
    created_at + multiIf(reviewer = 3, 3, org = 'quick-team', 20, 46 * 3600)
FROM pull_requests ARRAY JOIN [2, 3] AS reviewer;
-- Argo CD reports a commit of the manifests. Two teams push to one service.
INSERT INTO commits (org, source, repo_id, event_id, position, sha, author, paths, hashes, pushed_at, authored_at, branch, on_default_branch, is_new, subject)
SELECT c1, 'github', c2, c3, 1, repeat(c3, 40), c4, [c5], c6, toDateTime(c7, 'UTC') AS at, at, 'main', true, true, concat('Change ', c3) FROM values(
    ('argo', 1, 'a', 'ada', 'src/app.txt', [], '2026-10-04 04:00:00'),
    ('argo', 2, 'b', 'ada', 'apps/orders/app.yaml', ['aaaaaaa'], '2026-10-05 09:58:00'),
    ('namesake', 1, 'a', 'ada', 'src/app.txt', [], '2026-10-04 04:00:00'),
    ('namesake', 2, 'b', 'ada', 'apps/production/orders/app.yaml', ['aaaaaaa'], '2026-10-05 09:58:00'),
    ('teams', 1, 'a', 'ada', 'a.txt', [], '2026-10-05 07:00:00'),
    ('teams', 1, 'b', 'ada', 'b.txt', [], '2026-10-05 08:00:00'),
    ('teams', 1, 'c', 'grace', 'c.txt', [], '2026-10-05 09:00:00'));
INSERT INTO pushes (org, source, repo_id, event_id, ref, on_default_branch, pushed_at, before_sha, after_sha, commit_count)
SELECT org, source, repo_id, event_id, branch, true, pushed_at, repeat(if(org = 'teams', transform(event_id, ['b', 'c'], ['a', 'b'], '9'), '9'), 40), sha, 1
FROM commits WHERE source = 'github';
-- Gitea lists five of a branch's six commits.
INSERT INTO pushes (org, source, repo_id, event_id, ref, on_default_branch, pushed_at, before_sha, after_sha, created, commit_count)
SELECT 'gitea', 'gitea', 1, 'topic', 'topic', false, toDateTime('2026-10-05 08:00:00', 'UTC'), '', repeat('6', 40), true, 6;
INSERT INTO commits (org, source, repo_id, event_id, position, sha, branch, is_new, pushed_at, authored_at)
SELECT 'gitea', 'gitea', 1, 'topic', number + 1, repeat(toString(number + 2), 40), 'topic', true, toDateTime('2026-10-05 08:00:00', 'UTC') AS at, at - 5 * 3600
FROM numbers(5);
INSERT INTO pull_requests (org, source, repo_id, number, id, author_id, state, base_ref, head_ref, head_sha, head_repo_id, merge_commit_sha, created_at, merged_at, closed_at)
SELECT 'gitea', 'gitea', 1, 1, 1, '1', 'merged', 'main', 'topic', repeat('6', 40), 1, repeat('c', 40), toDateTime('2026-10-05 08:10:00', 'UTC') AS at, at + 600, at + 600;
INSERT INTO deployment_reports (org, source, id, service, commit, environment, status, at, deployed_version)
SELECT c1, c2, c3, c4, repeat(c5, 40), 'production', 'success', toDateTime('2026-10-05 10:00:00', 'UTC'), '1.2.0' FROM values(
    ('argo', 'api', '1', 'orders-prod', 'b'), ('namesake', 'api', '1', 'orders', 'b'),
    ('teams', 'api', '1', 'shop', 'c'), ('gitea', 'api', '1', 'shop', 'c'),
    ('helm', 'flux', '20261005-aaaaaaaaaaaa-100000', 'cart', ''), ('helm', 'flux', '20261005-bbbbbbbbbbbb-100000', 'search', ''),
    ('helm', 'flux', '20261005-cccccccccccc-100000', 'shop', 'd'));
