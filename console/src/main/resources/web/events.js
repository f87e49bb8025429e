// The list of the latest events, and the page of one event.
import { get, getText, poller } from "./api.js";
import { code, element, folded, replace, setText } from "./dom.js";
import { itemsCard, linked, plain, statusTag, time } from "./items.js";
import { plugin } from "./plugin.js";
import { linkedText, tableView } from "./table.js";
import { changed, currentPage, filters, navigate, parameter, parameters, query } from "./url.js";

const REFRESH_MS = 5_000;
const MAX_PAYLOAD_CHARACTERS = 20_000;
const MAX_INDENT = 12;
const HIDDEN_PAYLOAD =
  "The payload is hidden because it may contain personal data. To show it, set HOOKLINE_PEOPLE=visible, or sign on as a member of “signOn.peopleGroup”.";
const OUTCOMES = {
  stored: { text: "Stored", level: "good" },
  rejected: { text: "Rejected", level: "bad" },
  conflict: { text: "Conflict", level: "warning" },
};

const sourceBox = element("select", { name: "source" });
const typeBox = element("select", { name: "type" });
const problem = element("p", { class: "problems", role: "status" });
const list = element("div", {}, element("div"));
/** The URL parameters and the rows that the list shows, as JSON. */
let shown;
/** The sources and types that the selectors offer, each { source, type }. */
let pairs = [];

export const latestEventsCard = element(
  "section",
  { id: "latest-events", class: "card wide table", hidden: "" },
  element(
    "div",
    { class: "title" },
    element("h2", {}, "Latest events"),
    element("label", {}, "Source ", sourceBox),
    element("label", {}, "Type ", typeBox),
  ),
  element("p", {}, "The 100 stored events that were received last. Duplicates are not listed."),
  problem,
  list,
);

sourceBox.addEventListener("change", () => {
  const [source, type] = [sourceBox.value, parameter("type")];
  const hasType = !source || pairs.some((pair) => pair.source === source && pair.type === type);
  navigate(changed({ source, type: hasType ? type : "" }));
});
typeBox.addEventListener("change", () => navigate(changed({ type: typeBox.value })));

/** Keeps the list up to date while the Pipeline page is open. */
export const watchLatestEvents = poller(async (isOutdated) => {
  if (currentPage() !== "pipeline" || !parameter("org")) return null;
  const selection = parameters("org", "tz", "source", "type");
  try {
    const [table, types] = await Promise.all([
      get("latest-events", selection),
      get("panel", { name: "event-types", ...filters() }),
    ]);
    if (isOutdated()) return null;
    showChoices(selection, [types.table, table]);
    showList(selection, table);
    setText(problem, "");
  } catch (error) {
    if (isOutdated()) return null;
    setText(problem, `The list is not up to date. ${error.message}`);
  }
  latestEventsCard.hidden = false;
  return REFRESH_MS;
});

/** Fills the source and type selectors with the values that occur in the given tables. */
function showChoices({ source, type }, tables) {
  pairs = tables.flatMap(({ columns, rows }) => {
    const i = columns.findIndex(({ name }) => name === "source");
    return rows.map((row) => ({ source: row[i].value, type: row[i + 1].value }));
  });
  const ofSource = pairs.filter((pair) => !source || pair.source === source);
  showOptions(
    sourceBox,
    source,
    pairs.map((pair) => pair.source),
  );
  showOptions(
    typeBox,
    type,
    ofSource.map((pair) => pair.type),
  );
}

function showOptions(box, selected, names) {
  const values = [...new Set(["", selected, ...names])].sort();
  // Replacing the options would close an open list.
  if (values.join(" ") !== [...box.options].map(({ value }) => value).join(" ") || !box.length) {
    box.replaceChildren(...values.map((value) => new Option(plain(value) || "All", value)));
  }
  box.value = selected;
}

function showList(selection, table) {
  const json = JSON.stringify([selection, filters(), table]); // the links contain the filters
  if (json === shown) return;
  shown = json;
  const zoned = (column) => ({ ...column, label: `${column.label} (${selection.tz || "UTC"})` });
  const columns = table.columns.map((column, i) => (i === 0 ? zoned(column) : column));
  const cell = (row, i) =>
    table.columns[i].name === "id" ? linkedText(table.columns, row, i) : plain(row[i].text);
  replace(
    list.firstChild,
    element(
      "div",
      {},
      table.rows.length > 0
        ? folded(tableView({ ...table, columns }, "Latest events", cell))
        : element("p", { class: "empty" }, "None"),
    ),
  );
}

plugin.objectPages.set("event", { subject: "id", cards: eventCards });

/** Creates the list item for a delivery. */
export function deliveryItem({ key, source, event_type, received_at, outcome, summary }) {
  return {
    name: event_type || "Unknown type",
    title: `from ${source}`,
    link: `event:${key}`,
    status: OUTCOMES[outcome],
    detail: `Received ${exactTime(received_at)}. ${summary}`,
  };
}

/** Returns the title of an event's page and its cards. */
async function eventCards(org) {
  const { deliveries, objects, showsPayloads } = await get("event", {
    org,
    ...parameters("id", "tz"),
  });
  const [event, ...others] = deliveries;
  const otherItem = (other) => ({
    ...deliveryItem(other),
    link: "",
    detail: `${deliveryItem(other).detail} ${other.detail}`,
    title: other.reject_id && `reject ${other.reject_id}`,
  });
  const cards = [
    summaryCard(event),
    detailsCard(event, objects),
    others.length > 0 &&
      itemsCard({ title: "Other deliveries with this id", items: others.map(otherItem) }),
    element(
      "section",
      { id: "event-payload", class: "card trace" },
      element("h2", {}, "Payload"),
      await payloadViews(org, event, showsPayloads),
    ),
  ].filter(Boolean);
  cards.forEach((card) => card.classList.add("wide"));
  return ["Event", cards];
}

function summaryCard({ source, event_type, outcome, summary, detail }) {
  const title = `${plain(event_type || "Unknown type")} from ${plain(source)}`;
  return element(
    "section",
    { id: "trace-summary", class: "card trace", "data-state": OUTCOMES[outcome].level },
    element("div", { class: "title" }, statusTag(OUTCOMES[outcome]), element("h2", {}, title)),
    element("p", { class: "answer" }, summary),
    detail !== "" && element("p", {}, plain(detail, 600)),
  );
}

function detailsCard(event, objects) {
  const hasDeliveryId = !event.source.startsWith("custom-") || event.event_id.startsWith("shared:");
  const ownTime = event.happened_at ? exactTime(event.happened_at) : "The event has no time";
  const properties = {
    About: objects.flatMap(({ name, link }, i) => [i > 0 && ", ", linked(name, link)]),
    Action: plain(event.action),
    Received: exactTime(event.received_at),
    Happened: event.outcome === "stored" ? ownTime : "",
    "Event id": event.event_id,
    // Without a shared id, a custom source has at most a mark in this column.
    "Delivery id": hasDeliveryId ? event.delivery_id : "",
    "Entity id": plain(event.entity_id),
    Size: `${event.payload_size.toLocaleString("en")} bytes`,
  };
  const views = Object.entries(properties)
    .filter(([, value]) => value.length > 0)
    .flatMap(([label, value]) => [element("dt", {}, label), element("dd", {}, value)]);
  return element(
    "section",
    { id: "trace-properties", class: "card trace" },
    element("h2", {}, "Details"),
    element("dl", {}, views),
  );
}

async function payloadViews(org, event, showsPayloads) {
  const note = (...content) => element("p", {}, ...content);
  if (event.payload_expired) return note("The payload has expired: the retention deleted it.");
  if (event.erased) return note("An erasure has removed the payload.");
  if (!showsPayloads) return note(HIDDEN_PAYLOAD);
  if (event.reject_id) return note("Run ", code(`hookline rejects show ${event.reject_id}`), ".");
  const selection = { org, source: event.source, event: event.event_id };
  const json = await getText("payload", { ...selection, preview: true }).catch((error) => {
    if (!error.isPermanent) throw error;
  });
  if (!json) return note("The payload is not stored.");
  const href = `api/payload${query(selection)}`;
  return [
    element("pre", { tabindex: 0 }, indented(json.slice(0, MAX_PAYLOAD_CHARACTERS))),
    note(
      json.length > MAX_PAYLOAD_CHARACTERS && "Only the beginning is shown. ",
      element("a", { href, target: "_blank", class: "external" }, "Whole JSON"),
    ),
  ];
}

/** Indents JSON and escapes bidi control characters. It does not parse the JSON, because that would round large numbers. */
function indented(json) {
  let depth = 0;
  const newLine = () => `\n${"  ".repeat(Math.min(depth, MAX_INDENT))}`;
  return json
    .replace(/"(?:[^"\\]|\\.)*"?|\{\s*\}|\[\s*\]|[{}[\],:]|\s+/g, (token) => {
      if (token === "{" || token === "[") depth++;
      if (token === "}" || token === "]") depth--;
      if (/^[{[,]$/.test(token)) return token + newLine();
      if (/^[}\]]$/.test(token)) return newLine() + token;
      return token === ":" ? ": " : token.trim();
    })
    .replace(/[\u202a-\u202e\u2066-\u2069]/g, (mark) => `\\u${mark.charCodeAt(0).toString(16)}`);
}

function exactTime(iso) {
  return time(iso, 19);
}
