events:
  - {source: github, type: ping, id: e1, body: {zen: first}}
  - {source: github, type: ping, id: e1, body: {zen: second}}
query: SELECT JSONExtractString(payload, 'zen') FROM v_events_with_payloads
rows: [[second]]
