// The deliveries that the gateway refused, each with its cause and what to do.
import { card, cell, tableCard } from "./alerts.js";
import { get } from "./api.js";
import { element, replaceIfChanged } from "./dom.js";
import { itemsCard, plain, time } from "./items.js";
import { parameter } from "./url.js";

const TITLE = "Refused deliveries";
const ABOUT =
  "Counted for all organisations and gateways, since each gateway's start. " +
  "Nothing of a refused request is stored, so send it again after the fix. " +
  "The response, which most senders show, has the details. " +
  "Anyone who knows a URL can raise its counts.";
const SEND_AGAIN = "Send the delivery again.";

/** The cause and the fix for each of the gateway's reasons. */
const REASONS = {
  "signature-missing": [
    "No signature",
    "Set the secret at the sender. If it has one, check that the URL names this sender's source, " +
      "and that a custom source names the right header.",
  ],
  "signature-mismatch": [
    "The signature does not match",
    "The sender does not use the configured secret. Run this source's “hookline connect” again: it prints " +
      "Hookline's secret, and with “--secret” it adds the sender's. Or correct “secrets” in the gateway's file. " +
      "If the secrets are equal, check that no proxy changes the body, and a custom source's “signed” and “key”.",
  ],
  "signature-timestamp": [
    "The timestamp is over 5 minutes off",
    "Check the clocks of the sender and the gateway. A recorded request must be signed again.",
  ],
  unidentified: [
    "No event id or type",
    "The response names the missing header or field. For a custom source, correct “id” and “type”.",
  ],
  "invalid-id": [
    "Invalid event id or type",
    "An id must be 1 to 255 printable ASCII characters without spaces, and so must the type, " +
      "except that a custom source's may be any text of that length. The response names the header or field.",
  ],
  "element-id": [
    "No usable id in a batch",
    "A source with “redact” or “hash” needs an id without spaces in each element. Send one, or correct “id” or “each”.",
  ],
  ambiguous: [
    "The signed text is ambiguous",
    "Another delivery could have the same signature. See docs/reference/sources.md#ambiguous-signed-texts.",
  ],
  "wrong-source": [
    "The URL of another source",
    "Gitea or Forgejo sends to GitHub's URL. Run “hookline connect gitea”, and use the URL that it prints.",
  ],
  "other-server": [
    "Another Gitea server",
    "Connect a second server to another organisation. If the server has moved, run “hookline connect gitea” with --server and --moved.",
  ],
  "malformed-body": ["The body is not a JSON object", "Send one JSON object in each request."],
  "invalid-report": ["The report is invalid", "Correct the field that the response names."],
  "media-type": [
    "Unsupported content type",
    "Send application/json or a form, without compression.",
  ],
  "not-found": [
    "Unknown URL",
    "Send to /webhooks/SOURCE/ORGANISATION. “hookline status --all” lists those with a secret, " +
      "and “hookline connect” adds one. Scanners cause this too.",
  ],
  "too-large": ["The body is too large", "Send a smaller body. The response names the limit."],
  rate: ["Over the rate limit", "Send more slowly, or raise the organisation's “rateLimit”."],
  months: ["Times in too many months", "Send again after 20 seconds, and sort a backfill by time."],
  "slow-body": ["The body took too long", "Check the network and any proxy."],
  interrupted: ["The body ended too early", "Check the network and any proxy."],
  busy: ["The gateway was busy or stopping", `${SEND_AGAIN} If this recurs, raise its “limits”.`],
  "not-confirmed": ["Kafka did not confirm", `Check Kafka with “hookline status”. ${SEND_AGAIN}`],
  "hash-key": ["The hash key cannot be used", `“hookline status” has the cause. ${SEND_AGAIN}`],
  internal: ["Internal error", `“hookline logs gateway” has the cause. ${SEND_AGAIN}`],
};

export const refusalCards = element("div", { id: "refusals", class: "cards" });

function refusalRow({ org, source, status, reason, count, last }) {
  const [cause, fix] = REASONS[reason] ?? [reason, ""];
  return [
    cell(org ? `${org}/${source}` : "any other URL"),
    cell(`${status} ${cause}`),
    cell(count, count.toLocaleString("en")),
    { ...cell(last), text: last.slice(0, 19).replace("T", " ") },
    cell(fix),
  ];
}

function refusalCard(refusals) {
  if (!refusals) {
    const unknown = element("p", { class: "none" }, "Unknown: the gateway does not report them");
    return card("wide", TITLE, ABOUT, unknown);
  }
  return tableCard(
    "wide",
    TITLE,
    ABOUT,
    { source: null, response: null, requests: "NUMBER", "last (UTC)": null, "what to do": null },
    [...refusals].sort((a, b) => new Date(b.last) - new Date(a.last)).map(refusalRow),
  );
}

function refusalItem({ receivedAt, source, type, status, reason, summary, signed }) {
  const sender = signed ? "" : " Its signature is not verified, so anyone may have sent it.";
  const fix = REASONS[reason]?.[1] ?? "";
  return {
    name: type || "Unknown type",
    title: source ? `from ${source}` : "at an unknown URL",
    link: "",
    status: { text: "Refused", level: "bad" },
    detail: `Received ${time(receivedAt, 19)}. ${status} ${summary}.${sender}`,
    advice: fix,
  };
}

/** Makes a search also list the refused deliveries that have the searched id. */
export function withRefusals(searchCards) {
  return async (org) => {
    const q = parameter("q").trim();
    if (!q) return searchCards(org);
    const [[title, cards], { refusals, problems }] = await Promise.all([
      searchCards(org).catch((error) => {
        if (!error.isPermanent) throw error;
        return ["Search", [element("p", { class: "card wide empty" }, plain(error.message))]];
      }),
      get("refusals", { org, q }),
    ]);
    const found = cards.filter((card) => !card.classList.contains("empty"));
    if (refusals.length > 0) {
      const card = itemsCard({ title: TITLE, items: refusals.reverse().map(refusalItem) });
      card.classList.add("wide");
      return [title, [...found, card]];
    }
    if (found.length === 0 && problems.length > 0) {
      cards[0].append(" A gateway does not respond, so its refusals were not searched.");
    }
    return [title, cards];
  };
}

/** Shows the refusals of /api/pipeline, the latest first. */
export function showRefusals(refusals) {
  const created = refusalCard(refusals);
  if (refusalCards.firstChild) replaceIfChanged(refusalCards.firstChild, created);
  else refusalCards.append(created);
}
