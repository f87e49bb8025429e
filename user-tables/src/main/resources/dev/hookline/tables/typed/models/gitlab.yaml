merge_request:
  table: gitlab_merge_requests
  about: merge requests, with their labels
  default: true
  types: [merge_request.opened, merge_request, merge_request.reopened, merge_request.closed, merge_request.merge]
  # An approval may have no time of its own.
  version: updated_at
  path: object_attributes
  columns:
    UInt64: [id, iid, /project.id, milestone_id, head_pipeline_id]
    String:
      [action, project=/project.path_with_namespace, state, source_branch, target_branch, merge_commit_sha,
       labels=labels.*.title|/labels.*.title]
    Bool: [draft=draft|work_in_progress]
    DateTime: [created_at, updated_at, merged_at]
  personal: [title, author_id, /assignees.*.username, /reviewers.*.username]
issue:
  table: gitlab_issues
  about: issues and other work items, with their labels and estimates
  default: true
  types:
    [issue.opened, work_item.opened, issue, work_item, issue.reopened, work_item.reopened, issue.closed, work_item.closed]
  path: object_attributes
  columns:
    UInt64: [id, iid, /project.id, milestone_id, moved_to_id]
    String: [action, project=/project.path_with_namespace, state, type, severity, labels=labels.*.title|/labels.*.title]
    Bool: [confidential]
    Int64: [weight, time_estimate, total_time_spent]
    DateTime: [created_at, updated_at, closed_at]
    Date: [due_date]
  personal: [title, author_id, /assignees.*.username]
note: {types: [note.create, note], path: object_attributes}
# Until it ends, all events of a pipeline have the time of its creation. A retry keeps finished_at,
# so an unfinished status follows the end that has the same version.
pipeline:
  table: gitlab_pipelines
  about: pipelines
  default: true
  types:
    [pipeline.canceled, pipeline.failed, pipeline.success, pipeline.created, pipeline.skipped,
     pipeline.waiting_for_resource, pipeline.preparing, pipeline.pending, pipeline]
  version: finished_at
  path: object_attributes
  columns:
    UInt64: [id, iid, /project.id, /merge_request.id]
    String: [project=/project.path_with_namespace, status, ref, sha, trigger=source]
    Bool: [tag]
    Float64: [duration, queued_duration]
    DateTime: [created_at]
    DateTime64(3): [finished_at]
  personal: [name, /user.username]
# A skipped job runs after all if an earlier one is retried.
build:
  table: gitlab_jobs
  about: jobs of pipelines, with their runner tags
  default: true
  types:
    [build.created, build.skipped, build.manual, build.scheduled, build.waiting_for_resource, build.preparing,
     build.pending, build.waiting_for_callback, build.running, build.canceling, build]
  key: [id=build_id]
  columns:
    UInt64: [id=build_id, pipeline_id, project_id, runner.id]
    String:
      [project=project.path_with_namespace, name=build_name, stage=build_stage, status=build_status,
       failure_reason=build_failure_reason, ref, sha, runner_tags=runner.tags.*, environment=environment.name]
    Bool: [allow_failure=build_allow_failure]
    Int64: [retries_count]
    Float64: [duration=build_duration, queued_duration=build_queued_duration]
    DateTime: [created_at=build_created_at, started_at=build_started_at, finished_at=build_finished_at]
  personal: [user.username, runner.description]
deployment:
  table: gitlab_deployments
  about: deployments, with their last status
  default: true
  types: [deployment.running, deployment]
  key: [id=deployment_id]
  columns:
    UInt64: [id=deployment_id, project.id, job_id=deployable_id]
    String: [project=project.path_with_namespace, status, environment, environment_tier, ref, short_sha]
    DateTime: [status_changed_at]
  personal: [user.username, commit_title]
release:
  table: gitlab_releases
  about: releases
  default: true
  types: [release.create, release]
  deletedBy: [release.delete]
  # Only the creation has a time. With one version for all events, the deletion always wins.
  version: created_at
  columns:
    UInt64: [id, project.id]
    String: [action, project=project.path_with_namespace, tag, sha=commit.id]
    DateTime: [created_at, released_at]
  personal: [name, description]
