# From the event types of stripe-node 23.4.0. invoice.upcoming is missing, because that invoice does not exist yet.
# Amounts are in the currency's smallest unit. An update precedes the types that change the status, which win a tie.

invoice:
  table: stripe_invoices
  about: invoices, with their amounts
  default: true
  prefix: invoice.
  types:
    [created, updated, finalization_failed, finalized, sent, will_be_due, payment_attempt_required,
     payment_action_required, payment_failed, overdue, marked_uncollectible, payment_succeeded, paid, overpaid,
     voided]
  deletedBy: [deleted]
  path: data.object
  columns:
    String:
      [id, number, customer, subscription=subscription|parent.subscription_details.subscription, status, currency,
       billing_reason, collection_method]
    Bool: [livemode=livemode|/livemode]
    Int64: [subtotal, total, total_excluding_tax, amount_due, amount_paid, amount_remaining, attempt_count]
    DateTime:
      [created, due_date, period_start, period_end, finalized_at=status_transitions.finalized_at,
       paid_at=status_transitions.paid_at, voided_at=status_transitions.voided_at]
  personal: [customer_email, customer_name, description]
# Stripe sends "deleted" when a subscription ends, and keeps it with the status "canceled".
subscription:
  table: stripe_subscriptions
  about: subscriptions, with their prices
  default: true
  prefix: customer.subscription.
  types: [created, trial_will_end, updated, pending_update_expired, pending_update_applied, paused, resumed, deleted]
  path: data.object
  columns:
    String:
      [id, customer, status, currency, collection_method, cancellation_reason=cancellation_details.reason,
       prices=items.data.*.price.id, products=items.data.*.price.product,
       intervals=items.data.*.price.recurring.interval]
    Bool: [livemode=livemode|/livemode, cancel_at_period_end]
    Int64:
      [quantities=items.data.*.quantity, unit_amounts=items.data.*.price.unit_amount,
       interval_counts=items.data.*.price.recurring.interval_count]
    DateTime:
      [created, start_date, trial_end, cancel_at, canceled_at, ended_at,
       current_period_end=current_period_end|items.data.0.current_period_end]
  personal: [description]
payment_intent:
  table: stripe_payment_intents
  about: payments, with their last error
  default: true
  prefix: payment_intent.
  types:
    [created, requires_action, partially_funded, processing, payment_failed, amount_capturable_updated, succeeded,
     canceled]
  path: data.object
  columns:
    String:
      [id, customer, latest_charge, status, currency, cancellation_reason, error_code=last_payment_error.code,
       decline_code=last_payment_error.decline_code]
    Bool: [livemode=livemode|/livemode]
    Int64: [amount, amount_received]
    DateTime: [created, canceled_at]
  personal: [receipt_email, description]
charge:
  table: stripe_charges
  about: charges, with their refunded amounts
  default: true
  prefix: charge.
  types: [pending, succeeded, updated, captured, failed, expired, refunded]
  path: data.object
  columns:
    String: [id, customer, payment_intent, status, currency, failure_code, method=payment_method_details.type]
    Bool: [livemode=livemode|/livemode, paid, captured, refunded]
    Int64: [amount, amount_captured, amount_refunded]
    DateTime: [created]
  personal: [receipt_email, description]
checkout.session:
  table: stripe_checkout_sessions
  about: completed and expired checkouts
  default: true
  prefix: checkout.session.
  types: [completed, async_payment_failed, async_payment_succeeded, expired]
  path: data.object
  columns:
    String: [id, customer, payment_intent, subscription, mode, status, payment_status, currency]
    Bool: [livemode=livemode|/livemode]
    Int64: [amount_subtotal, amount_total]
    DateTime: [created]
  personal: [customer_details.email, client_reference_id]
customer:
  table: stripe_customers
  about: customers, by their id
  default: true
  prefix: customer.
  types: [created, updated]
  deletedBy: [deleted]
  path: data.object
  columns:
    String: [id, currency, tax_exempt]
    Bool: [livemode=livemode|/livemode]
    DateTime: [created]
  personal: [email, name, address.country]
refund:
  table: stripe_refunds
  about: refunds
  default: true
  types: [refund.created, charge.refund.updated, refund.updated, refund.failed]
  path: data.object
  columns:
    String: [id, charge, payment_intent, status, currency, reason, failure_reason]
    Bool: [livemode=livemode|/livemode]
    Int64: [amount]
    DateTime: [created]
dispute:
  table: stripe_disputes
  about: disputes
  default: true
  prefix: charge.dispute.
  types: [created, funds_withdrawn, updated, funds_reinstated, closed]
  path: data.object
  columns:
    String: [id, charge, payment_intent, status, currency, reason]
    Bool: [livemode=livemode|/livemode]
    Int64: [amount]
    DateTime: [created]
payout:
  table: stripe_payouts
  about: payouts
  prefix: payout.
  types: [created, updated, paid, reconciliation_completed, canceled, failed]
  path: data.object
  columns:
    String: [id, status, currency, method, failure_code]
    Bool: [livemode=livemode|/livemode, automatic]
    Int64: [amount]
    DateTime: [created, arrival_date]
product:
  table: stripe_products
  about: products, with their names
  default: true
  prefix: product.
  types: [created, updated]
  deletedBy: [deleted]
  path: data.object
  columns:
    String: [id, name, default_price]
    Bool: [livemode=livemode|/livemode, active]
    DateTime: [created, updated]
  personal: [description]
price:
  table: stripe_prices
  about: prices
  default: true
  prefix: price.
  types: [created, updated]
  deletedBy: [deleted]
  path: data.object
  columns:
    String: [id, product, currency, type, billing_scheme, interval=recurring.interval]
    Bool: [livemode=livemode|/livemode, active]
    Int64: [unit_amount, interval_count=recurring.interval_count]
    DateTime: [created]
  personal: [nickname]
plan: {prefix: plan., types: [created, updated], deletedBy: [deleted]}
coupon: {prefix: coupon., types: [created, updated], deletedBy: [deleted]}
credit_note: {prefix: credit_note., types: [created, updated, voided]}
invoiceitem: {prefix: invoiceitem., types: [created], deletedBy: [deleted]}
payment_method: {prefix: payment_method., types: [attached, updated, automatically_updated, detached]}
setup_intent: {prefix: setup_intent., types: [created, requires_action, setup_failed, succeeded, canceled]}
transfer: {prefix: transfer., types: [created, updated, reversed]}
customer.discount: {prefix: customer.discount., types: [created, updated], deletedBy: [deleted]}
customer.source: {prefix: customer.source., types: [created, updated, expiring], deletedBy: [deleted]}
customer.tax_id: {prefix: customer.tax_id., types: [created, updated], deletedBy: [deleted]}
account.external_account: {prefix: account.external_account., types: [created, updated], deletedBy: [deleted]}
person: {prefix: person., types: [created, updated], deletedBy: [deleted]}
