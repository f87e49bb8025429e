# Topics such as orders/edited, customers/merge and customers/redact are missing, because they have other payloads.

orders:
  table: shopify_orders
  about: orders, with their amounts and lines
  default: true
  prefix: orders/
  types: [create, updated, paid, partially_fulfilled, fulfilled, cancelled]
  deletedBy: [delete]
  version: updated_at
  columns:
    UInt64: [id, order_number, customer.id, product_ids=line_items.*.product_id, variant_ids=line_items.*.variant_id]
    String: [currency, financial_status, fulfillment_status, cancel_reason, source_name, skus=line_items.*.sku]
    Bool: [test, taxes_included]
    Int64: [quantities=line_items.*.quantity]
    Decimal(18, 3):
      [subtotal_price, total_discounts, total_tax, total_price, current_total_price, prices=line_items.*.price]
    DateTime: [created_at, updated_at, processed_at, cancelled_at, closed_at]
  personal: [email, note, tags, shipping_address.country_code]
products:
  table: shopify_products
  about: products, with their variants
  default: true
  prefix: products/
  types: [create, update]
  deletedBy: [delete]
  version: updated_at
  columns:
    UInt64: [id, variant_ids=variants.*.id]
    String: [title, vendor, product_type, status, skus=variants.*.sku]
    Decimal(18, 3): [prices=variants.*.price]
    DateTime: [created_at, updated_at, published_at]
  personal: [tags]
customers:
  table: shopify_customers
  about: customers, by their id
  default: true
  prefix: customers/
  types: [create, update, enable, disable]
  deletedBy: [delete]
  version: updated_at
  columns:
    UInt64: [id]
    String: [state, currency]
    Bool: [tax_exempt]
    DateTime: [created_at, updated_at]
  personal: [email, first_name, last_name, note]
draft_orders: {prefix: draft_orders/, types: [create, update], deletedBy: [delete]}
fulfillments:
  table: shopify_fulfillments
  about: fulfillments of orders
  default: true
  prefix: fulfillments/
  types: [create, update]
  version: updated_at
  columns:
    UInt64: [id, order_id, location_id, line_item_ids=line_items.*.id]
    String: [status, shipment_status, tracking_company]
    Int64: [quantities=line_items.*.quantity]
    DateTime: [created_at, updated_at]
  personal: [tracking_number]
refunds:
  table: shopify_refunds
  about: refunds, with their lines and transactions
  default: true
  prefix: refunds/
  types: [create]
  columns:
    UInt64: [id, order_id, line_item_ids=refund_line_items.*.line_item_id]
    String:
      [transaction_kinds=transactions.*.kind, transaction_statuses=transactions.*.status,
       transaction_currencies=transactions.*.currency]
    Int64: [quantities=refund_line_items.*.quantity]
    Decimal(18, 3): [transaction_amounts=transactions.*.amount]
    DateTime: [created_at, processed_at]
  personal: [note]
collections: {prefix: collections/, types: [create, update], deletedBy: [delete]}
inventory_items: {prefix: inventory_items/, types: [create, update], deletedBy: [delete]}
disputes: {prefix: disputes/, types: [create, update]}
