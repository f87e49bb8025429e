# An object has only the event types that carry all of it. A comment's event has a copy of its issue, for example, but
# that copy may lack fields, and the event's action is about the comment. For that reason, no column holds a value
# that other event types change, such as the number of comments.
#
# An object needs a version if GitHubEventTimes dates its changes by different fields, as closed_at can be earlier than
# updated_at. Of closing and reopening within one second, closing wins, as in the views.

pull_request:
  table: github_pull_requests
  about: pull requests, with their sizes and labels
  default: true
  types: [pull_request.opened, pull_request, pull_request.reopened, pull_request.closed]
  version: updated_at
  path: pull_request
  columns:
    UInt64: [id, number, /repository.id]
    String: [/action, /repository.full_name, state, head.ref, head.sha, base.ref, merge_commit_sha, labels.*.name, milestone.title, user.type, author_association]
    Bool: [draft, merged, locked]
    Int64: [commits, additions, deletions, changed_files]
    DateTime: [created_at, updated_at, closed_at, merged_at]
  personal: [title, user.login, merged_by.login, assignees.*.login, requested_reviewers.*.login]
issue:
  table: github_issues
  about: issues, with their types and labels
  default: true
  # GitHub sends milestoned and demilestoned for pull requests too, so these actions and the milestone are left out.
  types:
    [issues.opened, issues.edited, issues.untyped, issues.typed, issues.unassigned, issues.assigned, issues.unlabeled,
     issues.labeled, issues.unlocked, issues.locked, issues.reopened, issues.closed]
  # A transferred issue gets a new id.
  deletedBy: [issues.deleted, issues.transferred]
  version: updated_at
  path: issue
  columns:
    UInt64: [id, number, /repository.id]
    String: [/action, /repository.full_name, state, state_reason, type.name, labels.*.name, user.type, author_association]
    Bool: [locked]
    DateTime: [created_at, updated_at, closed_at]
  personal: [title, user.login, assignees.*.login]
issue_comment:
  table: github_issue_comments
  about: comments on issues and pull requests
  types: [issue_comment.created, issue_comment]
  deletedBy: [issue_comment.deleted]
  path: comment
  columns:
    UInt64: [id, /issue.id, /issue.number, /repository.id]
    String: [/action, /repository.full_name, user.type, author_association]
    DateTime: [created_at, updated_at]
  personal: [body, user.login]
pull_request_review:
  table: github_reviews
  about: reviews of pull requests
  default: true
  types: [pull_request_review.submitted, pull_request_review, pull_request_review.dismissed]
  version: /pull_request.updated_at
  path: review
  columns:
    UInt64: [id, /pull_request.id, /pull_request.number, /repository.id]
    String: [/action, /repository.full_name, state, commit_id, user.type, author_association]
    DateTime: [submitted_at, /pull_request.updated_at]
  personal: [body, user.login]
pull_request_review_comment:
  table: github_review_comments
  about: comments on lines of code
  types: [pull_request_review_comment.created, pull_request_review_comment]
  deletedBy: [pull_request_review_comment.deleted]
  path: comment
  columns:
    UInt64: [id, pull_request_review_id, in_reply_to_id, /pull_request.id, /pull_request.number, /repository.id]
    String: [/action, /repository.full_name, path, commit_id, user.type, author_association]
    DateTime: [created_at, updated_at]
  personal: [body, user.login]
release:
  table: github_releases
  about: releases
  default: true
  types: [release.created, release.published, release]
  deletedBy: [release.deleted]
  version: updated_at
  path: release
  columns:
    UInt64: [id, /repository.id]
    String: [/action, /repository.full_name, tag_name, target_commitish]
    Bool: [draft, prerelease]
    DateTime: [created_at, updated_at, published_at]
  personal: [name, body, author.login]
workflow_run:
  table: github_runs
  about: runs of workflows
  default: true
  types: [workflow_run.requested, workflow_run, workflow_run.completed]
  version: run_attempt
  path: workflow_run
  columns:
    UInt64: [id, workflow_id, check_suite_id, /repository.id]
    String: [/action, /repository.full_name, name, /workflow.path, event, status, conclusion, head_branch, head_sha]
    Int64: [run_number, run_attempt]
    DateTime: [created_at, run_started_at, updated_at]
  personal: [display_title, actor.login]
workflow_job:
  table: github_jobs
  about: jobs of workflows, with their runner labels
  default: true
  types: [workflow_job, workflow_job.in_progress, workflow_job.completed]
  # With this version, a completed job stays so even if its end is dated before its start.
  version: completed_at
  path: workflow_job
  columns:
    UInt64: [id, run_id, runner_id, /repository.id]
    String: [/action, /repository.full_name, name, workflow_name, status, conclusion, head_branch, head_sha, labels.*, runner_group_name]
    Int64: [run_attempt]
    DateTime: [created_at, started_at, completed_at]
  personal: [runner_name]
check_run:
  table: github_check_runs
  about: check runs
  types: [check_run.created, check_run, check_run.completed]
  version: completed_at
  path: check_run
  columns:
    UInt64: [id, check_suite.id, /repository.id]
    String: [/action, /repository.full_name, name, app.slug, status, conclusion, check_suite.head_branch, head_sha]
    DateTime: [started_at, completed_at]
check_suite:
  table: github_check_suites
  about: check suites
  types: [check_suite, check_suite.completed]
  path: check_suite
  columns:
    UInt64: [id, /repository.id]
    String: [/action, /repository.full_name, app.slug, status, conclusion, head_branch, head_sha]
    DateTime: [created_at, updated_at]
deployment:
  table: github_deployments
  about: deployments, with their last status
  default: true
  types: [deployment, deployment_status]
  version: /deployment_status.id
  path: deployment
  columns:
    UInt64: [id, /deployment_status.id, /repository.id]
    String: [/repository.full_name, environment, task, ref, sha, /deployment_status.state]
    Bool: [production_environment, transient_environment]
    DateTime: [created_at, /deployment_status.created_at]
  personal: [description, creator.login]
deployment_status:
  table: github_deployment_statuses
  about: each status of a deployment
  types: [deployment_status]
  path: deployment_status
  columns:
    UInt64: [id, /deployment.id, /repository.id]
    String: [/repository.full_name, state, environment, /deployment.ref, /deployment.sha]
    DateTime: [created_at]
  personal: [description, creator.login]
status:
  table: github_commit_statuses
  about: statuses of commits
  types: [status]
  columns:
    UInt64: [id, repository.id]
    String: [repository.full_name, context, state, sha]
    DateTime: [created_at]
star:
  table: github_stars
  about: stars, by the id of the account
  types: [star]
  deletedBy: [star.deleted]
  key: [repository.id, sender.id]
  columns:
    UInt64: [repository.id]
    # An account's id is a String, like actor_id in v_events.
    String: [sender.id, action, repository.full_name]
    DateTime: [starred_at]
  personal: [sender.login]
discussion:
  table: github_discussions
  about: discussions
  types: [discussion.created, discussion, discussion.reopened, discussion.closed]
  deletedBy: [discussion.deleted, discussion.transferred]
  version: updated_at
  path: discussion
  columns:
    UInt64: [id, number, /repository.id]
    String: [/action, /repository.full_name, state, category.name, author_association]
    DateTime: [created_at, updated_at, answer_chosen_at]
  personal: [title, user.login]
discussion_comment:
  table: github_discussion_comments
  about: comments in discussions
  types: [discussion_comment.created, discussion_comment]
  deletedBy: [discussion_comment.deleted]
  path: comment
  columns:
    UInt64: [id, parent_id, discussion_id, /repository.id]
    String: [/action, /repository.full_name, author_association]
    DateTime: [created_at, updated_at]
  personal: [body, user.login]
commit_comment:
  table: github_commit_comments
  about: comments on commits
  types: [commit_comment]
  path: comment
  columns:
    UInt64: [id, /repository.id]
    String: [/repository.full_name, commit_id, path, author_association]
    DateTime: [created_at]
  personal: [body, user.login]
milestone:
  table: github_milestones
  about: milestones
  types: [milestone.created, milestone, milestone.opened, milestone.closed]
  deletedBy: [milestone.deleted]
  version: updated_at
  path: milestone
  columns:
    UInt64: [id, number, /repository.id]
    String: [/action, /repository.full_name, title, state]
    DateTime: [created_at, updated_at, due_on, closed_at]
label:
  table: github_labels
  about: labels
  types: [label.created, label]
  deletedBy: [label.deleted]
  path: label
  columns:
    UInt64: [id, /repository.id]
    String: [/action, /repository.full_name, name, color]
repository:
  table: github_repositories
  about: repositories, with their visibility and topics
  types: [repository.created, repository]
  deletedBy: [repository.deleted]
  path: repository
  columns:
    UInt64: [id]
    String: [/action, full_name, visibility, default_branch, topics.*]
    Bool: [private, fork, archived]
    DateTime: [created_at]
# An alert has no id, and its number counts within the repository.
dependabot_alert:
  table: github_dependabot_alerts
  about: Dependabot alerts, with their package and severity
  types: [dependabot_alert.created, dependabot_alert, dependabot_alert.fixed]
  path: alert
  key: [/repository.id, number]
  columns:
    UInt64: [/repository.id, number]
    String:
      [/action, /repository.full_name, state, severity=security_advisory.severity|security_vulnerability.severity,
       ecosystem=dependency.package.ecosystem, package=dependency.package.name, manifest_path=dependency.manifest_path,
       scope=dependency.scope, ghsa_id=security_advisory.ghsa_id, cve_id=security_advisory.cve_id, dismissed_reason]
    DateTime: [created_at, updated_at, fixed_at, dismissed_at, auto_dismissed_at]
  personal: [dismissed_comment, dismissed_by.login]
code_scanning_alert:
  table: github_code_scanning_alerts
  about: code scanning alerts, with their rule and severity
  types: [code_scanning_alert.created, code_scanning_alert, code_scanning_alert.fixed]
  path: alert
  key: [/repository.id, number]
  columns:
    UInt64: [/repository.id, number]
    String:
      [/action, /repository.full_name, state, rule.id, rule.severity, security_severity=rule.security_severity_level,
       tool.name, /ref, dismissed_reason]
    DateTime: [created_at, updated_at, fixed_at, dismissed_at]
  personal: [dismissed_comment, dismissed_by.login]
secret_scanning_alert:
  table: github_secret_scanning_alerts
  about: secret scanning alerts, without the secrets and their locations
  types: [secret_scanning_alert.created, secret_scanning_alert, secret_scanning_alert.resolved]
  path: alert
  key: [/repository.id, number]
  columns:
    UInt64: [/repository.id, number]
    # Its webhooks have no state. An alert is open while it has no resolution.
    String: [/action, /repository.full_name, secret_type, resolution, validity]
    Bool: [push_protection_bypassed, publicly_leaked]
    DateTime: [created_at, updated_at, resolved_at]
  personal: [resolution_comment, resolved_by.login]
repository_ruleset:
  table: github_rulesets
  about: rulesets, with their branches and rules
  default: true
  types: [repository_ruleset.created, repository_ruleset]
  deletedBy: [repository_ruleset.deleted]
  path: repository_ruleset
  columns:
    UInt64: [id, /repository.id]
    String:
      [/action, /repository.full_name, name, target, source_type, enforcement, rules=rules.*.type,
       included_refs=conditions.ref_name.include.*, excluded_refs=conditions.ref_name.exclude.*]
    Int64: [required_approvals=rules.*.parameters.required_approving_review_count]
    DateTime: [created_at, updated_at]
branch_protection_rule:
  table: github_branch_protections
  about: branch protection rules, with their settings
  default: true
  types: [branch_protection_rule.created, branch_protection_rule]
  deletedBy: [branch_protection_rule.deleted]
  path: rule
  columns:
    UInt64: [id, /repository.id]
    String:
      [/action, /repository.full_name, name, required_status_checks.*, pull_request_reviews_enforcement_level,
       required_status_checks_enforcement_level, signature_requirement_enforcement_level,
       allow_force_pushes_enforcement_level, allow_deletions_enforcement_level]
    Int64: [required_approving_review_count]
    Bool: [admin_enforced, require_code_owner_review, dismiss_stale_reviews_on_push, authorized_actors_only]
    DateTime: [created_at, updated_at]
  personal: [authorized_actor_names.*]
projects_v2_item:
  table: github_project_items
  about: items of projects, without the values of their fields
  types: [projects_v2_item.created, projects_v2_item]
  deletedBy: [projects_v2_item.deleted]
  path: projects_v2_item
  columns:
    UInt64: [id]
    String: [/action, project_node_id, content_node_id, content_type, changed_field_type=/changes.field_value.field_type]
    DateTime: [created_at, updated_at, archived_at]
  personal: [creator.login]
