# The objects of the custom sources that Hookline ships, by source and name, for `hookline table draft`. ShippedObject
# describes the settings. An object has only the event types whose payload is that object.
#
# Without --object, a draft takes the first object in this file that has events. Of two events with the same time, the
# later type wins. An update therefore comes before the types that change the status, because it may precede them.
# A type is in deletedBy only if the object no longer exists afterwards, or is in the trash.

# From the event types of stripe-node 23.4.0. invoice.upcoming is missing, because that invoice does not exist yet.
custom-stripe:
  invoice:
    prefix: invoice.
    types:
      [created, updated, finalization_failed, finalized, sent, will_be_due, payment_attempt_required,
       payment_action_required, payment_failed, overdue, marked_uncollectible, payment_succeeded, paid, overpaid,
       voided]
    deletedBy: [deleted]
  # Stripe sends "deleted" when a subscription ends, and keeps it with the status "canceled".
  subscription:
    prefix: customer.subscription.
    types: [created, trial_will_end, updated, pending_update_expired, pending_update_applied, paused, resumed, deleted]
  payment_intent:
    prefix: payment_intent.
    types:
      [created, requires_action, partially_funded, processing, payment_failed, amount_capturable_updated, succeeded,
       canceled]
  charge: {prefix: charge., types: [pending, succeeded, updated, captured, failed, expired, refunded]}
  checkout.session:
    prefix: checkout.session.
    types: [completed, async_payment_failed, async_payment_succeeded, expired]
  customer: {prefix: customer., types: [created, updated], deletedBy: [deleted]}
  refund: {types: [refund.created, charge.refund.updated, refund.updated, refund.failed]}
  dispute: {prefix: charge.dispute., types: [created, funds_withdrawn, updated, funds_reinstated, closed]}
  payout: {prefix: payout., types: [created, updated, paid, reconciliation_completed, canceled, failed]}
  product: {prefix: product., types: [created, updated], deletedBy: [deleted]}
  price: {prefix: price., types: [created, updated], deletedBy: [deleted]}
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

# Topics such as orders/edited, customers/merge and customers/redact are missing, because they have other payloads.
custom-shopify:
  orders:
    prefix: orders/
    types: [create, updated, paid, partially_fulfilled, fulfilled, cancelled]
    deletedBy: [delete]
  products: {prefix: products/, types: [create, update], deletedBy: [delete]}
  customers: {prefix: customers/, types: [create, update, enable, disable], deletedBy: [delete]}
  draft_orders: {prefix: draft_orders/, types: [create, update], deletedBy: [delete]}
  fulfillments: {prefix: fulfillments/, types: [create, update]}
  refunds: {prefix: refunds/, types: [create]}
  collections: {prefix: collections/, types: [create, update], deletedBy: [delete]}
  inventory_items: {prefix: inventory_items/, types: [create, update], deletedBy: [delete]}
  disputes: {prefix: disputes/, types: [create, update]}

# WooCommerce sends "deleted" when an order, a product or a coupon goes into the trash.
custom-woocommerce:
  order: {prefix: order., types: [created, updated], deletedBy: [deleted], restoredBy: [restored]}
  product: {prefix: product., types: [created, updated], deletedBy: [deleted], restoredBy: [restored]}
  coupon: {prefix: coupon., types: [created, updated], deletedBy: [deleted], restoredBy: [restored]}
  customer: {prefix: customer., types: [created, updated], deletedBy: [deleted]}

custom-notion:
  page:
    prefix: page.
    types:
      [created, content_updated, properties_updated, moved, locked, unlocked, transcription_block.transcript_deleted]
    deletedBy: [deleted]
    restoredBy: [undeleted]
  database:
    prefix: database.
    types: [created, content_updated, schema_updated, moved]
    deletedBy: [deleted]
    restoredBy: [undeleted]
  data_source:
    prefix: data_source.
    types: [created, content_updated, schema_updated, moved]
    deletedBy: [deleted]
    restoredBy: [undeleted]
  comment: {prefix: comment., types: [created, updated], deletedBy: [deleted]}

# The deletion of an identity or a membership has the user as its payload, and the user stays.
custom-zendesk:
  ticket:
    prefix: "zen:event-type:ticket."
    types:
      [created, agent_assignment_changed, brand_changed, custom_field_changed, custom_status_changed,
       description_changed, email_ccs_changed, external_id_changed, followers_changed, form_changed,
       group_assignment_changed, next_sla_breach_changed, ola_policy_changed, organization_changed, priority_changed,
       problem_link_changed, requester_changed, schedule_changed, sla_policy_changed, subject_changed,
       submitter_changed, tags_changed, task_due_at_changed, type_changed, comment_added, comment_made_private,
       comment_redacted, attachment_linked_to_comment, attachment_redacted_from_comment, status_changed, marked_as_spam,
       merged]
    deletedBy: [soft_deleted, permanently_deleted]
    restoredBy: [undeleted]
  user:
    prefix: "zen:event-type:user."
    types:
      [created, active_changed, alias_changed, custom_field_changed, custom_role_changed, default_group_changed,
       details_changed, external_id_changed, identity_changed, last_login_changed, name_changed, notes_changed,
       only_private_comments_changed, password_changed, photo_changed, role_changed, suspended_changed, tags_changed,
       time_zone_changed, identity_created, identity_deleted, group_membership_created, group_membership_deleted,
       organization_membership_created, organization_membership_deleted, merged]
    deletedBy: [deleted]
  organization:
    prefix: "zen:event-type:organization."
    types: [created, custom_field_changed, external_id_changed, name_changed, tags_changed]
    deletedBy: [deleted]
