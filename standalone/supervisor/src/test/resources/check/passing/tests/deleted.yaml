events:
  - {source: stripe, body: {id: e2, type: invoice.paid, created: 1772445600, data: {object: {id: in_1, amount: 7}}}}
  - {source: stripe, body: {id: e1, type: invoice.created, created: 1772442000, data: {object: {id: in_1, amount: 5}}}}
  - {source: stripe, body: {id: e3, type: invoice.deleted, created: 1772449000, data: {object: {id: in_1, amount: 7}}}}
query: SELECT id FROM hookline_own.invoices_current
rows: []
