-- title: Longest-waiting jobs
-- order: 460
-- chart: table
-- about: The jobs that wait longest for a runner. Each job links to its longest wait.
SELECT * FROM internal_longest_jobs(
    time = 'queue', org = {org:String}, repo_id = {repo_id:UInt64}, service = {service:String},
    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
ORDER BY median_seconds DESC, repository, workflow, job
