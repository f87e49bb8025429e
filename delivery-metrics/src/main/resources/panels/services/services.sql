-- title: Services
-- order: 184
-- chart: table
-- result: dora-table
-- warnings: shown
-- about: The DORA metrics of each service. A colour marks a finding of the last 26 weeks. The recovery time and the rework rate are never tested for a shift. Point at a value for its counts, or download the CSV file. Each trend has its own scale, and a faded bar is a period that has not ended. Rework is an unplanned deployment: a rollback, a revert, a hotfix, or a deployment during a failure. A change of several services counts for each, with that service's lead time.
SELECT
    name AS service,
    span,
    toDate(if(span = 'total', {from:DateTime64(3, 'UTC')}, {before:DateTime64(3, 'UTC')}), {tz:String}) AS period_start,
    * EXCEPT (name, span),
    (SELECT toUnixTimestamp(hour) FROM internal_first_events WHERE org = {org:String}) AS first_event
FROM internal_dora_groups(
    each = 'service', org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, service = {service:String},
    period = {period:String}, tz = {tz:String},
    before = {before:DateTime64(3, 'UTC')},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
