// The Alerts page: the latest outbox messages, their destinations and the rules.
import { capitalized, element, replace } from "./dom.js";

const LEVELS = {
  sent: "good", running: "good", pending: "warning", sending: "warning", waiting: "warning",
  failed: "bad", held: "bad", broken: "bad", disabled: "bad",
};

const cell = (...content) => element("td", {}, ...content);
const long = (...content) => element("td", { class: "long" }, ...content);
const state = (name) => element("span", { class: "state", "data-level": LEVELS[name] }, capitalized(name));
const time = (iso) => iso.slice(5, 19).replace("T", " ");
const age = (seconds) => seconds < 120 ? `${seconds} s` : `${Math.round(seconds / 60)} min`;

function card(kind, title, about, labels, rows) {
  return element("section", { class: `card ${kind}` },
    element("div", { class: "title" }, element("h2", {}, title)), element("p", {}, about),
    rows.length === 0 ? element("p", { class: "empty" }, "None yet")
      : element("div", { class: "scroll", tabindex: 0, role: "group", "aria-label": title }, element("table", {},
        element("thead", {}, element("tr", {}, labels.map((label) => element("th", { scope: "col" }, label)))),
        element("tbody", {}, rows.map((cells) => element("tr", {}, cells))))));
}

function messageRow(message) {
  return [
    long(message.text, element("p", {}, `${message.org} · ${message.rule} · ${message.id}`)),
    cell(state(message.state)), cell(message.destination), cell(time(message.created_at)),
    long(message.history.map(({ at, result, detail }) => element("div", {}, `${time(at)} ${result}${detail && `: ${detail}`}`)),
      message.state === "pending"
        && element("p", {}, message.due_at ? `due at ${time(message.due_at)}` : "behind an earlier message of its subject")),
  ];
}

function destinationRow({ destination, disabled, pending, failed, oldestPendingSeconds }) {
  return [
    cell(destination, " ", disabled && state("disabled")), cell(pending.toLocaleString("en")),
    cell(pending ? age(oldestPendingSeconds) : "–"),
    cell(element("span", { "data-level": failed > 0 && "bad" }, failed.toLocaleString("en"))),
  ];
}

/** Replaces only the cards that have changed. */
export function showAlerts(content, { problem, messages, destinations, rules }) {
  const cards = problem ? [element("p", { class: "card wide empty" }, problem)] : [
    card("wide", "Last messages", "The newest 50. “hookline outbox retry ID” sends a failed one again.",
      ["Message", "State", "Destination", "Created", "Attempts"], messages.map(messageRow)),
    card("table", "Destinations", "Events that the gateway accepted while Kafka was down wait under webhook-events.",
      ["Destination", "Pending", "Oldest pending", "Failed or held"], destinations.map(destinationRow)),
    card("table", "Rules", "One SQL file each. “hookline alerts test RULE” shows what a rule would send.",
      ["Rule", "State", "Detail"], rules.map((rule) => [cell(rule.rule), cell(state(rule.state)), long(rule.detail)])),
  ];
  if (content.children.length !== cards.length) content.replaceChildren(...cards);
  cards.forEach((created, i) => content.children[i].isEqualNode(created) || replace(content.children[i], created));
}
