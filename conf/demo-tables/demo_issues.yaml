# The story points and sprints of the demo's Jira issues, hookline_own.demo_issues: docs/read/typed-tables.md#jira.
source: jira
types: ["jira:issue_created", "jira:issue_updated"]
deletedBy: ["jira:issue_deleted"]
key: [id]
partial: true    # some updates have only a few of the fields
columns:
  id: {path: issue.id, type: UInt64}
  category: {path: issue.fields.status.statusCategory.key, type: String, keep: true}
  points: {path: issue.fields.customfield_10016, type: Float64}
  sprints: {path: issue.fields.customfield_10020.*.name, type: String, keep: true}
  sprint_starts: {path: issue.fields.customfield_10020.*.startDate, type: DateTime}
