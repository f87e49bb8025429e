# yaml-language-server: $schema=../../schemas/test.json
# Run it with `hookline check conf/example`. The payment arrives first and twice, and still wins.
events:
  - source: stripe
    body: {id: evt_2, type: invoice.paid, created: 1772445600, data: {object: {id: in_example1, status: paid, amount_due: 1900}}}
  - source: stripe
    body: {id: evt_2, type: invoice.paid, created: 1772445600, data: {object: {id: in_example1, status: paid, amount_due: 1900}}}
  - {source: stripe, file: ../../stripe-invoice.json}
query: SELECT id, status, amount_due FROM hookline_own.invoices_current
rows: [[in_example1, paid, 1900]]
