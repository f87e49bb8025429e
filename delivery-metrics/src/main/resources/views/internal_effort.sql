-- The changes of internal_dora_changes, each with the issue type and the epic to which it is attributed. A change that
-- names several known tickets is attributed to the oldest. A sub-task is replaced by its parent, if that is known.
CREATE VIEW ${database}.internal_effort AS
WITH
    changes AS (
        SELECT at, name, title, change_key, issue_keys, counted, why_not, url, entity_id
        FROM ${database}.internal_dora_changes(
            org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, service = {service:String},
            `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})),
    tickets AS (
        SELECT issue_key, created_at, is_subtask, parent_key,
            ifNull(toString(type), if(is_bug, 'Bug', 'No type')) AS kind,
            multiIf(is_subtask, '', is_epic, issue_key, ifNull(parent_key, '')) AS epic_key,
            if(epic_key = parent_key, parent_title, NULL) AS epic_name
        FROM ${database}.fact_issues FINAL
        WHERE org = {org:String}),
    -- ClickHouse runs a CTE again for each use. The subquery needs no FINAL, because an extra key does no harm.
    named_tickets AS (
        SELECT * FROM tickets WHERE issue_key IN (
            SELECT arrayJoin(issue_keys) FROM ${database}.fact_changes
            WHERE org = {org:String} AND (ifNull(deployed_at, merged_at) >= {from:DateTime64(3, 'UTC')} OR length(services) > 1))),
    work AS (
        SELECT t.issue_key AS work_key, t.created_at AS work_created_at,
            if(t.is_subtask AND p.issue_key <> '', (p.kind, p.epic_key, p.epic_name), (t.kind, t.epic_key, t.epic_name)) AS counts_for
        FROM named_tickets AS t
        LEFT JOIN (SELECT * FROM tickets WHERE issue_key IN (SELECT parent_key FROM ${database}.fact_issues WHERE org = {org:String} AND is_subtask)) AS p
            ON t.parent_key = p.issue_key)
SELECT
    at, name, title, change_key, counted, why_not, url, entity_id,
    named_key AS ticket,
    multiIf(ticket = '', 'No ticket', work_key = '', 'Ticket not known', counts_for.1) AS issue_type,
    multiIf(work_key = '', issue_type, counts_for.2 = '', 'No known epic', counts_for.2) AS epic,
    counts_for.2 <> '' AS has_epic,
    counts_for.3 AS epic_title
FROM (SELECT * EXCEPT (issue_keys), arrayJoin(emptyArrayToSingle(issue_keys)) AS named_key FROM changes) AS c
LEFT JOIN work ON named_key = work_key
ORDER BY work_key = '', work_created_at, named_key
LIMIT 1 BY change_key;
