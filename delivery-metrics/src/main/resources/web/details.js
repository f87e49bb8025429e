// The details dialog: a metric's explanation, the rows of a panel, and the events of one object.
import { sqlLink } from "./sql-editor.js";
import { filters, navigate, link, parameter, parameters, query } from "./url.js";
import { get, poller } from "./api.js";
import { csvButton } from "./csv.js";
import { capitalized, element } from "./dom.js";
import { noteViews, tableView } from "./table.js";

const RETRY_MS = 2_000;
const dialog = element(
  "dialog",
  { "aria-labelledby": "details-title" },
  element("form", { method: "dialog" }, element("button", {}, "Close")),
  element("div", { id: "details" }),
);
document.body.append(dialog);

/** Opens the details that the URL selects, or closes them. */
export const showDetails = poller(async (isOutdated) => {
  if (!isSelected()) return dialog.close();
  if (!dialog.open) {
    show("Loading");
    dialog.showModal();
  }
  try {
    const view = await selectedView();
    if (!isOutdated()) show(...view);
  } catch (error) {
    if (!isOutdated()) show("Not loaded", element("p", { role: "alert" }, error.message));
    return !error.isPermanent && RETRY_MS;
  }
});

function isSelected() {
  return parameter("explain") || parameter("list") || parameter("entity");
}

function selectedView() {
  if (parameter("entity")) return events();
  return parameter("list") ? list() : explanation();
}

/** Returns the page's filters. For a finding, its subject ("of") and date ("since") replace them within the dialog. */
function dialogFilters() {
  const [, kind, subject] = /^(\w+):(.*)$/s.exec(parameter("of")) ?? [];
  if (!kind) return filters();
  const name = { service: "service", team: "team", repository: "repo" }[kind];
  return { ...parameters("org", "tz"), ...(name && { [name]: subject }), from: parameter("since") };
}

function show(title, ...content) {
  const heading = element("h2", { id: "details-title", tabindex: -1 }, title);
  document.getElementById("details").replaceChildren(heading, ...content.filter(Boolean));
  heading.focus();
}

function explanationLink(changes) {
  return link({ ...parameters("explain", "at", "series", "of", "since"), ...changes });
}

function cellOf({ columns }, row, name) {
  return row[columns.findIndex((column) => column.name === name)];
}

async function explanation() {
  const request = { name: parameter("explain"), ...dialogFilters(), ...parameters("at", "series") };
  const result = await get("explain", request);
  const { title, about, filter, total, notCounted, candidates, table, order, sql } = result;
  const isCut = table.rows.length < candidates;
  const problem = element("div", { role: "alert" });
  async function allRows() {
    problem.replaceChildren();
    if (!isCut) return table;
    try {
      const { rows } = (await get("explain", { ...request, all: "true" })).table;
      return { ...table, rows };
    } catch (error) {
      problem.replaceChildren(element("p", { class: "note" }, `No CSV file. ${error.message}`));
    }
  }
  const entity = table.columns.findIndex(({ name }) => name === "entity_id");
  table.columns[entity].label = "events";
  function eventsLink(row, i) {
    if (i !== entity || !row[i].value) return null;
    const href = explanationLink({
      entity: row[i].value,
      object: cellOf(table, row, "object").text,
    });
    return element("a", { href }, "Events");
  }
  return [
    title,
    element("p", {}, filter),
    element("p", { class: "total" }, capitalized(total)),
    ...noteViews(table),
    element(
      "p",
      {},
      about,
      notCounted && ` Not counted: ${notCounted}.`,
      isCut && ` Listed: ${table.rows.length} of ${candidates}, ${order}.`,
    ),
    candidates > 0 &&
      element("div", { class: "actions" }, csvButton(table, title, allRows), sqlLink(sql)),
    problem,
    candidates > 0 && tableView(table, "Candidates", eventsLink),
  ];
}

async function list() {
  const name = parameter("list");
  const [pages, { filter, table, sql }] = await Promise.all([
    get("pages"),
    get("panel", { name, ...dialogFilters() }),
  ]);
  const { title, about } = Object.values(pages)
    .flat()
    .find((panel) => panel.name === name);
  return [
    title,
    element("p", {}, filter),
    ...noteViews(table),
    element("p", {}, about),
    table.rows.length > 0 &&
      element("div", { class: "actions" }, csvButton(table, title), sqlLink(sql)),
    table.rows.length > 0 ? tableView(table, title) : element("p", { class: "empty" }, "None"),
  ];
}

async function events() {
  const table = await get("events", parameters("org", "tz", "entity"));
  // Hide the event ids, which mean nothing to a reader. The CSV still has them.
  const withoutId = (cells) => cells.filter((_, i) => table.columns[i].name !== "event_id");
  const shown = { ...table, columns: withoutId(table.columns), rows: table.rows.map(withoutId) };
  function payloadLink(row, i) {
    if (shown.columns[i].name !== "payload") return null;
    const source = cellOf(shown, row, "source").value;
    const href = `api/payload${query({ org: parameter("org"), source, event: row[i].value })}`;
    return element("a", { href, target: "_blank", class: "external" }, "JSON");
  }
  return [
    `Events of ${parameter("object") || parameter("entity")}`,
    parameter("explain") &&
      element("p", {}, element("a", { href: explanationLink() }, "← Back to the explanation")),
    ...noteViews(table),
    table.rows.length > 0 && element("div", { class: "actions" }, csvButton(table, "Events")),
    table.rows.length > 0
      ? tableView(shown, "Events", payloadLink)
      : element("p", { class: "empty" }, "No data"),
  ];
}

dialog.addEventListener("close", () => {
  if (!dialog.open && isSelected()) navigate(link());
});
dialog.addEventListener("mousedown", (event) => {
  if (event.target === dialog) dialog.close();
});
