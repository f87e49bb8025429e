-- title: Slowest jobs
-- order: 450
-- chart: table
-- about: The jobs that take longest when they pass. Each job links to its slowest run.
SELECT * FROM internal_longest_jobs(
    time = 'run', org = {org:String}, repo_id = {repo_id:UInt64}, service = {service:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
ORDER BY median_seconds DESC, repository, workflow, job
