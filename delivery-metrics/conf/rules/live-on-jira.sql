-- rule: live-on-jira
-- to: jira-comments
-- off: set HOOKLINE_JIRA_COMMENTS_URL and HOOKLINE_JIRA_COMMENTS_AUTH (delivery-metrics/docs/digest-and-comments.md#comments)
-- expire: 1d
-- backfill: false
-- text: Live in {services} since {since}: {change} {url}
SELECT
    subject, cause, once_keys, at, services, since,
    change, url,
    ['rest', 'api', '2', 'issue', target_number, 'comment'] AS url_path
FROM internal_live_comments(org = {org:String}, tz = {timezone:String})
WHERE provider = 'jira'
