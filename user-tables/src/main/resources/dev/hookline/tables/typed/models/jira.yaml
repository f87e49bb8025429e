issue:
  table: jira_issues
  about: issues, with their status, parent and sprints
  default: true
  types: ["jira:issue_created", "jira:issue_updated"]
  deletedBy: ["jira:issue_deleted"]
  # Some updates have only a few of the issue's fields.
  partial: true
  path: issue
  columns:
    UInt64: [id, fields.project.id, fields.status.id, fields.parent.id, sprint_ids=fields.customfield_*.*.id]
    String:
      [key, fields.project.key, fields.project.name, fields.issuetype.name, fields.status.name,
       fields.status.statusCategory.key, fields.priority.name, fields.resolution.name, fields.labels.*,
       fields.components.*.name, fields.fixVersions.*.name, fields.parent.key,
       parent_issuetype_name=fields.parent.fields.issuetype.name, flags=fields.customfield_*.*.value]
    Bool: [fields.issuetype.subtask]
    Int64: [fields.issuetype.hierarchyLevel, fields.timeoriginalestimate, fields.timeestimate, fields.timespent]
    DateTime64(3): [fields.created, fields.updated, fields.resolutiondate]
    Date: [fields.duedate]
  selections:
    # Jira omits a parent that was removed.
    parent_id parent_key parent_issuetype_name: {completeIf: issue.fields.created}
    sprint_ids: {where: [{state: [future, active, closed]}], completeIf: issue.fields.created}
    flags: {where: [{value: [Impediment]}], completeIf: issue.fields.created}
  personal: [fields.summary, fields.assignee.accountId, fields.assignee.displayName, fields.reporter.accountId, fields.reporter.displayName]
change:
  table: jira_changes
  about: changes of an issue's status, sprint, flag, points, priority, parent and labels
  default: true
  types: ["jira:issue_created", "jira:issue_updated"]
  key: []
  path: changelog
  columns:
    UInt64: [change_id=id, /issue.id]
    String:
      [/issue.key, project_key=/issue.fields.project.key, fields=items.*.field, field_ids=items.*.fieldId,
       from_ids=items.*.from, to_ids=items.*.to, from_values=items.*.fromString, to_values=items.*.toString,
       from_labels=items.*.fromString, to_labels=items.*.toString]
    DateTime64(3): [changed_at=/timestamp]
  selections:
    # A changelog also has titles, descriptions and people. A custom field may be named like one of Jira's own.
    fields field_ids from_ids to_ids from_values to_values:
      where:
        - {field: [status, resolution, priority, issuetype, parent, IssueParentAssociation], fieldtype: [jira, "null"]}
        - {field: [Sprint, Flagged, Story Points, Story point estimate, Epic Link]}
    # These have columns of their own, which are cleared if the issue becomes confidential.
    from_labels to_labels: {where: [{field: [labels], fieldtype: [jira, "null"]}]}
comment:
  table: jira_comments
  about: comments, without their texts
  default: true
  types: [comment_created, comment_updated]
  deletedBy: [comment_deleted]
  path: comment
  columns:
    UInt64: [id, /issue.id]
    String: [/issue.key, /issue.fields.project.key]
    Bool: [jsdPublic]
    DateTime64(3): [created, updated]
  personal: [body, author.accountId, author.displayName]
sprint:
  table: jira_sprints
  about: sprints
  default: true
  types: [sprint_created, sprint_updated, sprint_started, sprint_closed]
  deletedBy: [sprint_deleted]
  path: sprint
  columns:
    UInt64: [id, originBoardId]
    String: [name, state]
    DateTime64(3): [createdDate, startDate, endDate, completeDate]
  personal: [goal]
version:
  table: jira_versions
  about: versions
  default: true
  types: ["jira:version_created", "jira:version_updated", "jira:version_moved", "jira:version_released", "jira:version_unreleased"]
  deletedBy: ["jira:version_deleted", "jira:version_merged"]
  path: version
  columns:
    UInt64: [id, projectId]
    String: [name, userReleaseDate]
    Bool: [released, archived]
    Date: [startDate, releaseDate]
  personal: [description]
worklog:
  table: jira_worklogs
  about: logged work
  default: true
  types: [worklog_created, worklog_updated]
  deletedBy: [worklog_deleted]
  path: worklog
  columns:
    UInt64: [id, issueId]
    Int64: [timeSpentSeconds]
    DateTime64(3): [started, created, updated]
  personal: [comment, author.accountId, author.displayName]
