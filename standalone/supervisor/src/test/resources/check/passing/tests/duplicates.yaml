events:
  - {source: stripe, body: {id: e2, type: invoice.paid, created: 1772445600, data: {object: {id: in_1, amount: 7}}}}
  - {source: stripe, body: {id: e1, type: invoice.created, created: 1772442000, data: {object: {id: in_1, amount: 5}}}}
  - {source: stripe, body: {id: e2, type: invoice.paid, created: 1772445600, data: {object: {id: in_1, amount: 7}}}}
  - {source: stripe, body: {id: e1, type: invoice.created, created: 1772442000, data: {object: {id: in_1, amount: 5}}}}
query: SELECT count() FROM normalized_events
rows: [[2]]
