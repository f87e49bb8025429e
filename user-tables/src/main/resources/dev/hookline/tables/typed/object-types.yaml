# The event types whose payload is a whole object, by source and object, for `hookline table draft`.
#
# Without --object, a draft takes the first object in this file that has events. Of two events with the same time, the
# later type wins. An update therefore comes before the types that change the status, because it may precede them.
# A type that ends in "delete" or "deleted" deletes its object.

# From the event types of stripe-node 23.4.0. invoice.upcoming is missing, because that invoice does not exist yet.
custom-stripe:
  invoice:
    - invoice.created
    - invoice.updated
    - invoice.finalization_failed
    - invoice.finalized
    - invoice.sent
    - invoice.will_be_due
    - invoice.payment_attempt_required
    - invoice.payment_action_required
    - invoice.payment_failed
    - invoice.overdue
    - invoice.marked_uncollectible
    - invoice.payment_succeeded
    - invoice.paid
    - invoice.overpaid
    - invoice.voided
    - invoice.deleted
  subscription:
    - customer.subscription.created
    - customer.subscription.trial_will_end
    - customer.subscription.updated
    - customer.subscription.pending_update_expired
    - customer.subscription.pending_update_applied
    - customer.subscription.paused
    - customer.subscription.resumed
    - customer.subscription.deleted
  payment_intent:
    - payment_intent.created
    - payment_intent.requires_action
    - payment_intent.partially_funded
    - payment_intent.processing
    - payment_intent.payment_failed
    - payment_intent.amount_capturable_updated
    - payment_intent.succeeded
    - payment_intent.canceled
  charge: [charge.pending, charge.succeeded, charge.updated, charge.captured, charge.failed, charge.expired, charge.refunded]
  checkout.session:
    - checkout.session.completed
    - checkout.session.async_payment_failed
    - checkout.session.async_payment_succeeded
    - checkout.session.expired
  customer: [customer.created, customer.updated, customer.deleted]
  refund: [refund.created, charge.refund.updated, refund.updated, refund.failed]
  dispute:
    - charge.dispute.created
    - charge.dispute.funds_withdrawn
    - charge.dispute.updated
    - charge.dispute.funds_reinstated
    - charge.dispute.closed
  payout: [payout.created, payout.updated, payout.paid, payout.reconciliation_completed, payout.canceled, payout.failed]
  product: [product.created, product.updated, product.deleted]
  price: [price.created, price.updated, price.deleted]
  plan: [plan.created, plan.updated, plan.deleted]
  coupon: [coupon.created, coupon.updated, coupon.deleted]
  credit_note: [credit_note.created, credit_note.updated, credit_note.voided]
  invoiceitem: [invoiceitem.created, invoiceitem.deleted]
  payment_method: [payment_method.attached, payment_method.updated, payment_method.automatically_updated, payment_method.detached]
  setup_intent: [setup_intent.created, setup_intent.requires_action, setup_intent.setup_failed, setup_intent.succeeded, setup_intent.canceled]
  transfer: [transfer.created, transfer.updated, transfer.reversed]

# Topics such as orders/edited, customers/merge and customers/redact are missing, because they have other payloads.
custom-shopify:
  orders: [orders/create, orders/updated, orders/paid, orders/partially_fulfilled, orders/fulfilled, orders/cancelled, orders/delete]
  products: [products/create, products/update, products/delete]
  customers: [customers/create, customers/update, customers/enable, customers/disable, customers/delete]
  draft_orders: [draft_orders/create, draft_orders/update, draft_orders/delete]
  fulfillments: [fulfillments/create, fulfillments/update]
  refunds: [refunds/create]
  collections: [collections/create, collections/update, collections/delete]
  inventory_items: [inventory_items/create, inventory_items/update, inventory_items/delete]
  disputes: [disputes/create, disputes/update]
