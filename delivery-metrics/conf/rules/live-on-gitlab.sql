-- rule: live-on-gitlab
-- to: gitlab-comments
-- off: set HOOKLINE_GITLAB_COMMENTS_URL and HOOKLINE_GITLAB_COMMENTS_AUTH (delivery-metrics/docs/digest-and-comments.md#comments)
-- expire: 1d
-- backfill: false
-- text: Live in {services} since {since}. {change_url}
SELECT
    subject, cause, once_keys, at, services, since,
    -- A ticket can have several changes, so its comment links to the change. GitLab renders the URL as a number.
    multiIf(NOT is_ticket, '', url = '', change, url) AS change_url,
    ['projects', toString(target_repo_id), if(is_ticket, 'issues', 'merge_requests'), target_number, 'notes'] AS url_path
FROM internal_live_comments(org = {org:String}, tz = {timezone:String})
WHERE provider = 'gitlab'
