// Posts an event with a wrong secret, with the right one, and as a retry. Stripe's own library signs it.
// Arguments: the library's directory, the URL, the secret, and the gateway's time in seconds.
const [library, url, secret, timestamp] = process.argv.slice(2);
const stripe = require(library);

async function post(pendingWebhooks, signingSecret) {
  const event = {
    id: "evt_live",
    created: 1772359200,
    note: "Café ☕",
    pending_webhooks: pendingWebhooks,
    type: "invoice.paid",
  };
  const payload = JSON.stringify(event, null, 2);
  const signature = stripe.webhooks.generateTestHeaderString({
    payload,
    secret: signingSecret,
    timestamp: Number(timestamp),
  });
  const headers = {
    "Content-Type": "application/json; charset=utf-8",
    "Stripe-Signature": signature,
  };
  const response = await fetch(url, { method: "POST", headers, body: payload });
  console.log(response.status, (await response.json()).outcome ?? "refused");
}

post(2, "whsec_wrong")
  .then(() => post(2, secret))
  .then(() => post(1, secret));
