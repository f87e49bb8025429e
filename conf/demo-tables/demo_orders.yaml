# The demo's typed table, hookline_own.demo_orders, and its view demo_orders_current.
# Your own files go into conf/tables: docs/read/typed-tables.md.
source: custom-demo-shop
types: [order.paid, order.refunded]
key: [order_id]
columns:
  order_id: {path: order.id, type: String}
  cents: {path: order.cents, type: Int64}
  currency: {path: order.currency, type: String, keep: true}
