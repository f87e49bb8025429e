-- title: Shipped changes
-- unit: number
-- total: sum
-- about: The changes that the lead time counts. Each counts for its oldest known ticket, and a sub-task counts as its parent. "Ticket not known" means that the change names a ticket of which no event has arrived.
SELECT
    at,
    name AS object,
    if(position(e.title, ticket) > 0, e.title, concat(e.title, ' (', ticket, ')')) AS title,
    toNullable(toFloat64(1)) AS value,
    counted,
    ifNull(e.why_not, '') AS why_not,
    concat('change:', change_key) AS link,
    url,
    entity_id
FROM internal_effort(
    org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, service = {service:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')}) AS e
WHERE {series:String} = '' OR issue_type = {series:String} OR epic = {series:String}
