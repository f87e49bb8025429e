events:
  - {source: stripe, body: {id: e1, type: invoice.paid, created: 1772445600, data: {object: {id: in_1, status: paid}}}}
query: SELECT id, status FROM hookline_own.stripe_invoices_current
rows: [[in_1, paid]]
