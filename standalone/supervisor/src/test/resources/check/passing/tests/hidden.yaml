events:
  - {source: ../sources/billing.yaml, body: {id: b1, type: paid, sent: 1000000000, card: "4242", email: ada@example.org, price: 1.50}}
query: |
  SELECT source, JSONExtractRaw(payload, 'card'), payload LIKE '%ada%', JSONHas(payload, 'email'), payload LIKE '%1.50%'
  FROM v_events_with_payloads
rows: [[custom-billing, "null", 0, 1, 1]]
