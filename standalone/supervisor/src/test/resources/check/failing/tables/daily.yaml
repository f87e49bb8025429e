from: invoices
window: 1d
columns:
  total: sum(amount)
