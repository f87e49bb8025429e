// The typed tables, rollups and derived tables on the Pipeline page.
import { card, cell } from "./alerts.js";
import { get, poller } from "./api.js";
import { element, folded, replaceIfChanged } from "./dom.js";
import { panelViews } from "./panel.js";
import { snippet } from "./snippet.js";
import { sqlLink } from "./sql-editor.js";
import { tableView } from "./table.js";
import { currentPage, parameter } from "./url.js";

const MIN_REFRESH_MS = 10_000;
/** The delay between refreshes, as a multiple of the last request's duration. Each request scans every row. */
const PAUSE_FACTOR = 30;
const NONE = "None yet. docs/connect/own-webhooks.md shows how to turn events into a table.";
const HEADERS = [
  { name: "name", label: "column" },
  { name: "type", label: "type" },
  { name: "nulls", label: "NULLs", unit: "NUMBER" },
];

export const tableSummaryCards = element("div", { id: "table-summaries", class: "cards" });

function columnRow({ name, type, nulls, isAlwaysNull }) {
  const count = `${isAlwaysNull ? "all " : ""}${nulls.toLocaleString("en")}`;
  const view = element("span", { "data-level": nulls > 0 && "warning" }, count);
  return [cell(name), cell(type), cell(nulls, view)];
}

function summaryCard({ name, about, warning, query, columns, chart, current }) {
  const empty = columns.filter((column) => column.isAlwaysNull).length;
  const subject = empty === 1 ? "1 column is" : `${empty} columns are`;
  const created = card(
    chart ? "table" : "",
    name,
    about,
    warning !== "" && element("p", { class: "note" }, warning),
    empty > 0 &&
      element(
        "p",
        { class: "note" },
        `${subject} NULL in all rows. If you expect values, check the path and the type.`,
      ),
    query !== "" && snippet(query, `the query of ${name}`),
  );
  created.querySelector(".actions").prepend(sqlLink(query) ?? "");
  if (chart) {
    const panel = { title: name, chart: "bar", unit: "" };
    const views = panelViews(panel, chart, { actions: created.querySelector(".actions") });
    created.append(...views);
    created.drawn = JSON.stringify([about, query, columns, chart]);
  }
  if (columns.length > 0) {
    const table = { columns: HEADERS, rows: columns.map(columnRow) };
    const view = tableView(table, `Columns of ${name}`, (row, i) => row[i].view);
    created.append(element("div", { class: "columns" }, folded(view)));
  }
  if (current) {
    const link = sqlLink(current.query, "Open it in SQL");
    created.append(
      element("p", { class: "hint" }, `${current.about} `, link),
      snippet(current.query, `the query of the current state of ${name}`),
    );
  }
  return created;
}

/** Updates a card if it has changed. Charts are compared by their data, because a rendered chart never equals a new element. */
function update(old, created) {
  if (!created.drawn || old.drawn !== created.drawn) replaceIfChanged(old, created);
}

function messageCard(text) {
  return card("wide", "Your tables", "", element("p", { class: "none" }, text));
}

/** Keeps the cards up to date while the Pipeline page is open. */
export const watchTableSummaries = poller(async (isOutdated) => {
  if (currentPage() !== "pipeline" || !parameter("org")) return null;
  let cards;
  let delay = MIN_REFRESH_MS;
  try {
    const start = performance.now();
    const tables = await get("tables", { org: parameter("org") });
    delay = Math.max(delay, PAUSE_FACTOR * (performance.now() - start));
    cards = tables.length > 0 ? tables.map(summaryCard) : [messageCard(NONE)];
  } catch (error) {
    cards = [messageCard(`Unknown. ${error.message}`)];
  }
  if (isOutdated()) return null;
  if (tableSummaryCards.children.length !== cards.length) {
    tableSummaryCards.replaceChildren(...cards);
  }
  cards.forEach((created, i) => update(tableSummaryCards.children[i], created));
  return delay;
});
