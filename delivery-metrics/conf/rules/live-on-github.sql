-- rule: live-on-github
-- to: github-comments
-- off: set HOOKLINE_GITHUB_COMMENTS_URL and HOOKLINE_GITHUB_COMMENTS_AUTH (delivery-metrics/docs/digest-and-comments.md#comments)
-- expire: 1d
-- backfill: false
-- text: Live in {services} since {since}. {change_url}
SELECT
    subject, cause, once_keys, at, services, since,
    -- A ticket can have several changes, so its comment links to the change. GitHub renders the URL as a number.
    multiIf(NOT is_ticket, '', url = '', change, url) AS change_url,
    arrayConcat(['repos'], splitByChar('/', target_repo_name), ['issues', target_number, 'comments']) AS url_path
FROM internal_live_comments(org = {org:String}, tz = {timezone:String})
WHERE provider = 'github'
