# The demo's rollup, hookline_own.demo_revenue: docs/read/rollups.md.
from: demo_orders
window: 1d
where: event_type = 'order.paid'
groupBy: [currency]
columns:
  cents: sum(cents)
  orders: count()
