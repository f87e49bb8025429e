events:
  - source: clicks
    receivedAt: 2026-03-02T10:00:00+01:00
    body: '{"events": [{"id": "a", "type": "view", "ip": "192.0.2.1"}, {"id": "b", "type": "buy"}]}'
query: SELECT event_type, received_at, payload LIKE '%192%' FROM v_events_with_payloads ORDER BY event_type DESC
rows: [[view, 2026-03-02 09:00:00.000, 0], [buy, 2026-03-02 09:00:00.000, 0]]
