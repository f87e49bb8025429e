// The alerts on the Pipeline page: the latest outbox messages, their destinations and the rules.
import { get, poller } from "./api.js";
import { csvButton } from "./csv.js";
import { capitalized, duration, element, folded, replaceIfChanged } from "./dom.js";
import { captionViews } from "./panel.js";
import { tableView } from "./table.js";
import { currentPage } from "./url.js";

const REFRESH_MS = 2_000;
const LEVELS = {
  sent: "good",
  running: "good",
  pending: "warning",
  sending: "warning",
  waiting: "warning",
  failed: "bad",
  held: "bad",
  broken: "bad",
  disabled: "bad",
};

export const alertCards = element("div", { id: "alerts", class: "cards" });

const state = (name) =>
  element("span", { class: "state", "data-level": LEVELS[name] }, capitalized(name));
const time = (iso) => iso.slice(5, 19).replace("T", " ");

/** Creates a cell of a ResultTable. `value` is used for sorting and CSV export, and `view` is what the page displays. */
export function cell(value, ...view) {
  return { value, text: String(value ?? ""), view: view.length > 0 && view.flat() };
}

export function card(kind, title, about, ...content) {
  const [caption, explainButton] = captionViews({ title, about });
  const actions = element("div", { class: "actions" }, explainButton);
  return element(
    "section",
    { class: `card ${kind}` },
    element("div", { class: "title" }, element("h2", {}, title), actions),
    caption,
    ...content,
  );
}

/** Creates a card with a table. `units` maps the label of each column to its unit. */
export function tableCard(kind, title, about, units, rows) {
  if (rows.length === 0) {
    return card(kind, title, about, element("p", { class: "none" }, "None yet"));
  }
  const table = {
    columns: Object.entries(units).map(([label, unit]) => ({ name: label, label, unit })),
    rows,
  };
  const created = card(
    kind,
    title,
    about,
    folded(tableView(table, title, (row, i) => row[i].view)),
  );
  created.querySelector(".actions").prepend(csvButton(table, title));
  return created;
}

function attemptText({ at, result, detail }) {
  return `${time(at)} UTC ${result}${detail && `: ${detail}`}`;
}

function messageRow(message) {
  const attempts = message.history.map(attemptText);
  const waitsFor = message.due_at
    ? `due at ${time(message.due_at)} UTC`
    : "behind an earlier message of its subject";
  const origin = element("p", {}, `${message.org} · ${message.rule} · ${message.id}`);
  return [
    cell(message.text, message.text, origin),
    cell(message.state, state(message.state)),
    cell(message.destination),
    { ...cell(message.created_at), text: time(message.created_at) },
    cell(
      attempts,
      attempts.map((attempt) => element("div", {}, attempt)),
      message.state === "pending" && element("p", {}, waitsFor),
    ),
  ];
}

function ruleRow(rule) {
  return [cell(rule.rule), cell(rule.state, state(rule.state)), cell(rule.detail)];
}

function destinationRow({ destination, disabled, pending, failed, oldestPendingSeconds }) {
  return [
    cell(destination, destination, " ", disabled && state("disabled")),
    cell(pending, pending.toLocaleString("en")),
    pending ? cell(oldestPendingSeconds, duration(oldestPendingSeconds)) : cell(null, "–"),
    cell(
      failed,
      element("span", { "data-level": failed > 0 && "bad" }, failed.toLocaleString("en")),
    ),
  ];
}

function tableCards({ messages, destinations, rules }) {
  return [
    tableCard(
      "wide",
      "Last alerts",
      "The newest 50 of all organisations. “hookline outbox retry ID” sends a failed alert again.",
      { message: null, state: null, destination: null, "created (UTC)": null, attempts: null },
      messages.map(messageRow),
    ),
    tableCard(
      "table",
      "Destinations",
      "Where the outbox sends its messages. While Kafka is down, accepted events wait for the destination webhook-events.",
      {
        destination: null,
        pending: "NUMBER",
        "oldest pending": "SECONDS",
        "failed or held": "NUMBER",
      },
      destinations.map(destinationRow),
    ),
    tableCard(
      "table",
      "Alert rules",
      "Each rule is one SQL file. “hookline alerts test RULE” shows what a rule would send.",
      { rule: null, state: null, detail: null },
      rules.map(ruleRow),
    ),
  ];
}

/** Renders a response of /api/alerts, replacing only the cards that have changed. */
function show(response) {
  const cards = response.problem
    ? [card("wide", "Alerts", "", element("p", { class: "none" }, response.problem))]
    : tableCards(response);
  if (alertCards.children.length !== cards.length) alertCards.replaceChildren(...cards);
  cards.forEach((created, i) => replaceIfChanged(alertCards.children[i], created));
}

/** Keeps the cards up to date while the Pipeline page is open. */
export const watchAlerts = poller(async (isOutdated) => {
  if (currentPage() !== "pipeline") return null;
  const response = await get("alerts").catch((error) => ({ problem: error.message }));
  if (!isOutdated()) show(response);
  return REFRESH_MS;
});
