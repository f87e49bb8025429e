-- title: Teams
-- order: 186
-- chart: table
-- result: dora-table
-- notes: below
-- about: The DORA metrics of each team. A change counts for the team of its author, or else of its service. A deployment counts for the team of its service, or else of most of its changes. Each counts once, so the teams and "no team" add up to the organisation. Teams do different work: compare each with its own past.
SELECT
    name AS team,
    span,
    toDate(if(span = 'total', {from:DateTime64(3, 'UTC')}, {before:DateTime64(3, 'UTC')}), {tz:String}) AS period_start,
    * EXCEPT (name, span),
    (SELECT toUnixTimestamp(hour) FROM internal_first_events WHERE org = {org:String}) AS first_event
FROM internal_dora_groups(
    each = 'team', org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, service = {service:String},
    period = {period:String}, tz = {tz:String},
    before = {before:DateTime64(3, 'UTC')},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
