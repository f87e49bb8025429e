# The senders that `hookline connect` knows. docs/reference/sources.md explains the keys, and says what each
# description was checked against. Never change a released id, type or time: a retry would then be a new event.
sources:
  custom-backend:
    signature: token
    each: .
    id: id
    type: type
    time: time
  custom-stripe:
    signature: header:Stripe-Signature v1=
    timestamp: header:Stripe-Signature t=
    signed: "{timestamp}.{body}"
    id: id
    type: type
    time: created
    retriesDiffer: true
    keepsTime: true
  custom-shopify:
    signature: header:X-Shopify-Hmac-Sha256|Shopify-Hmac-Sha256
    id: header:X-Shopify-Webhook-Id|Shopify-Webhook-Id|Shopify-Event-Id
    # Each subscription has its own webhook id, and all topics and objects of one action have the same event id.
    sharedId:
      - header:X-Shopify-Event-Id|Shopify-Event-Id
      - header:X-Shopify-Topic|Shopify-Topic
      - id|admin_graphql_api_id
    type: header:X-Shopify-Topic|Shopify-Topic
    time: header:X-Shopify-Triggered-At|Shopify-Triggered-At
  custom-slack:
    signature: header:X-Slack-Signature v0=
    timestamp: header:X-Slack-Request-Timestamp
    signed: "v0:{timestamp}:{body}"
    id: event_id
    # app_rate_limited has neither an id nor an inner event.
    optional: id
    type: event.type|type
    time: event_time|minute_rate_limited
    echo: challenge
  custom-sentry:
    signature: header:Sentry-Hook-Signature
    type: header:Sentry-Hook-Resource
  custom-linear:
    signature: header:Linear-Signature
    id: header:Linear-Delivery
    type: type
    time: createdAt
    retriesDiffer: true
    keepsTime: true
  custom-bitbucket:
    signature: header:X-Hub-Signature sha256=
    id: header:X-Request-UUID
    type: header:X-Event-Key
  custom-svix:
    signature: header:svix-signature v1,
    timestamp: header:svix-timestamp
    signed: "{id}.{timestamp}.{body}"
    key: base64
    id: header:svix-id
    type: type
    optional: type
  custom-incident-io:
    signature: header:webhook-signature v1,
    timestamp: header:webhook-timestamp
    signed: "{id}.{timestamp}.{body}"
    key: base64
    id: header:webhook-id
    type: event_type
  custom-vercel:
    signature: header:X-Vercel-Signature
    algorithm: sha1
    id: id
    type: type
    time: createdAt
  custom-circleci:
    signature: header:Circleci-Signature v1=
    id: id
    type: type
    time: happened_at
  custom-buildkite:
    signature: header:X-Buildkite-Signature signature=
    timestamp: header:X-Buildkite-Signature timestamp=
    signed: "{timestamp}.{body}"
    type: event
  custom-zendesk:
    signature: header:X-Zendesk-Webhook-Signature
    timestamp: header:X-Zendesk-Webhook-Signature-Timestamp
    signed: "{timestamp}{body}"
    id: id
    type: type
    time: time
  custom-paddle:
    signature: header:Paddle-Signature h1=
    timestamp: header:Paddle-Signature ts=
    signed: "{timestamp}:{body}"
    id: event_id
    type: event_type
    time: occurred_at
    retriesDiffer: true
    keepsTime: true
  custom-typeform:
    signature: header:Typeform-Signature sha256=
    id: event_id
    type: event_type
    time: form_response.submitted_at
  custom-sendgrid:
    signature: token
    each: .
    id: sg_event_id
    type: event
    time: timestamp
  custom-chargebee:
    signature: token
    id: id
    type: event_type
    time: occurred_at
    retriesDiffer: true
    keepsTime: true
  custom-okta:
    signature: token
    handshake: okta
    each: data.events
    id: uuid
    type: eventType
    time: published
  custom-woocommerce:
    signature: header:X-WC-Webhook-Signature
    handshake: woocommerce
    # All deliveries within one second have the same delivery id, so the body's id is added.
    id: [header:X-WC-Webhook-Delivery-ID, id]
    # The body of an action has no id.
    optional: id
    type: header:X-WC-Webhook-Topic
    time: date_modified_gmt
    timeZone: UTC
  custom-notion:
    signature: header:X-Notion-Signature sha256=
    handshake: notion
    id: id
    type: type
    time: timestamp
    retriesDiffer: true
    keepsTime: true
  custom-segment:
    signature: token
    tokenField: writeKey
    pathSuffix: [/v1/batch, /v1/import]
    each: batch
    id: messageId
    type: [type, event]
    time: timestamp
    retriesDiffer: true
    keepsTime: true
  custom-rudderstack:
    signature: token
    tokenField: writeKey
    pathSuffix: [/v1/batch, /v1/import]
    each: batch
    id: messageId
    type: [type, event]
    # The SDK for Node.js sets only originalTimestamp, unless the caller gives a time.
    time: timestamp|originalTimestamp
    retriesDiffer: true
    keepsTime: true
  custom-posthog:
    signature: token
    tokenField: api_key
    # The older SDKs post to /batch with the key in the body, and the newer ones to /i/v1 with a bearer token.
    pathSuffix: [/batch, /i/v1/analytics/events, /i/v1/ai/events]
    # The newer SDKs need this map, and take an event that it does not list as accepted.
    response: '{"results": {}}'
    each: batch
    id: uuid
    type: event
    time: timestamp
    retriesDiffer: true
    keepsTime: true
  custom-cloudevents:
    signature: token
    cloudEvents: true
    each: .
    id: [id, source]
    type: type
    time: time
    # The same event has different bytes in binary and structured mode, and a retry may have a new trace context.
    retriesDiffer: true

# How long each sender retries a failed delivery, unless the user's description says otherwise. A longer outage is a
# gap. 0s stands for retries at unknown intervals. docs/reference/retries.md has the evidence.
retriesFor:
  github: never
  gitlab: never
  jira: 25min
  pagerduty: 48h
  gitea: never
  alertmanager: never
  flux: 15s
  custom-bitbucket: 0s
  custom-chargebee: 3d
  custom-incident-io: 24h
  custom-linear: 6h
  custom-notion: 24h
  custom-okta: 0s
  custom-paddle: 3d
  custom-posthog: 1s
  custom-rudderstack: 2s
  custom-segment: 5min
  custom-sendgrid: 24h
  custom-sentry: never
  custom-shopify: 4h
  custom-slack: 5min
  custom-stripe: 3d
  custom-svix: 27h
  custom-typeform: 10h
  custom-vercel: 24h
  custom-woocommerce: never
  custom-zendesk: 0s
  # Only Hookline's commands send these.
  git: forever
  custom-demo-shop: forever

# The fields that hold a credential, or a link that opens without a login, by source and event type. They are stored
# as null, also if the user has described the source. docs/reference/sources.md#credentials lists them.
credentials:
  custom-stripe:
    "*":
      - "**.client_secret"
      - "**.hosted_invoice_url"
      - "**.invoice_pdf"
      - "**.receipt_url"
      # The steps that a customer has to take. Their links repeat the client secret, or work like it.
      - "**.next_action.use_stripe_sdk"
      - "**.next_action.*.url"
      - "**.next_action.*.native_url"
      - "**.next_action.*.mobile_auth_url"
      - "**.next_action.*.hosted_instructions_url"
      - "**.next_action.*.hosted_verification_url"
      - "**.next_action.*.hosted_voucher_url"
      - "**.next_action.*.pdf"
      - "**.next_action.*.data"
      - "**.next_action.*.image_data_url"
      - "**.next_action.*.image_url_png"
      - "**.next_action.*.image_url_svg"
      - "**.next_action.*.qr_code"
      - "**.redirect.url"
      - "**.klarna.client_token"
      - "**.after_expiration.recovery.url"
    billing_portal.session.*: [data.object.url]
    checkout.session.*: [data.object.url, data.previous_attributes.url]
    file.*: [data.object.links.data.*.url]
    identity.verification_session.*: [data.object.url]
  custom-shopify:
    # The receipt of a transaction can hold Stripe's client secret. The tokens of carts and checkouts are their ids.
    "*": ["**.order_status_url", "**.abandoned_checkout_url", invoice_url, payload_url, "**.client_secret"]
  custom-slack:
    "*":
      - token
      - "**.response_url"
      - "**.bot_access_token"
      - "**.action_token"
      - "**.interactor.secret"
      - "**.permalink_public"
  custom-sentry:
    "*": [data.installation.code]
  custom-buildkite:
    "*":
      - build.env.*
      - pipeline.env.*
      - pipeline.steps.*.env.*
      - "**.provider.webhook_url"
      - "**.badge_url"
      - "**.agent.access_token"
  custom-zendesk:
    "*": ["**.attachment.content_url"]
  custom-paddle:
    "*": [data.management_urls, data.checkout.url]
  custom-incident-io:
    # The link to a video call often includes its passcode.
    "*": ["**.call_url"]
  custom-typeform:
    # A response's token is its id.
    "*": [form_response.answers.*.file_url]
  custom-chargebee:
    "*":
      - content.hosted_page.url
      - content.payment_voucher.url
      - content.portal_session.token
      - content.portal_session.access_url
      - content.webhook_endpoint.basic_auth_password
  custom-woocommerce:
    "*": [order_key, payment_url]
