# The deletion of an identity or a membership has the user as its payload, and the user stays.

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
