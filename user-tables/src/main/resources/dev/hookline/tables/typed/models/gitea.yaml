pull_request: {types: [pull_request.opened, pull_request, pull_request.reopened, pull_request.closed], path: pull_request}
issue: {types: [issues.opened, issues, issues.reopened, issues.closed], deletedBy: [issues.deleted], path: issue}
issue_comment: {types: [issue_comment.created, issue_comment], deletedBy: [issue_comment.deleted], path: comment}
release: {types: [release.published, release], deletedBy: [release.deleted], path: release}
workflow_run: {types: [workflow_run.requested, workflow_run, workflow_run.completed], path: workflow_run}
workflow_job: {types: [workflow_job, workflow_job.in_progress, workflow_job.completed], path: workflow_job}
