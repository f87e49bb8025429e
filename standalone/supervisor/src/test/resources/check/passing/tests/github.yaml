events:
  - source: github
    type: issues
    receivedAt: 2026-03-02T09:00:05Z
    body:
      action: opened
      issue: {id: 1, number: 4, title: Slow, state: open, created_at: 2026-03-02T09:00:00Z, updated_at: 2026-03-02T09:00:00Z, user: {id: 7, login: ada, type: User}}
      repository: {id: 2, full_name: acme/shop}
      sender: {id: 7, login: ada, type: User}
query: SELECT (SELECT count() FROM v_issue_objects), (SELECT sum(events) FROM v_employee_metrics_hourly)
rows: [[1, 1]]
