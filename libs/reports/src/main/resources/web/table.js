// Shows a Table of the API.
import { capitalized, element } from "./dom.js";
import { isPartOfMetric, metricCells } from "./metric.js";
import { objectLink } from "./url.js";

const COLLATOR = new Intl.Collator("en", { numeric: true });
/** The order that the user chose for each table. It outlives the table, which a refresh replaces. */
const orders = new Map();

/** Returns the indexes of the columns that have cells. Link columns only make other cells links. */
export function shownColumns({ columns }) {
  return [...columns.keys()].filter((i) => !/^(url|link|.*_link)$/.test(columns[i].name) && !isPartOfMetric(columns, columns[i]));
}

/**
 * A table that scrolls inside its frame. A click on a header sorts it, a second one reverses it, a third one restores it.
 * A table that is `reversed` starts with its last row. content(row, i) may return what a cell shows instead of its text.
 */
export function tableView(table, title, content = () => null) {
  const { columns, rows, running, reversed } = table;
  const shown = shownColumns(table);
  const metrics = columns.map((_, i) => metricCells(table, i));
  const kinds = columns.map(({ unit }, i) => !metrics[i] && (unit ? "number" : rows.some((row) => row[i].text.length > 28) && "long"));
  const lines = new Map(rows.map((row) => [row, element("tr", {}, shown.map((i) =>
    element("td", { class: kinds[i] }, content(row, i) || metrics[i]?.(row) || linkedText(columns, row, i))))]));
  if (running && columns[0].name === "period_start") lines.get(rows.at(-1))?.classList.add("running");
  const body = element("tbody");
  const key = JSON.stringify([title, columns.map(({ name }) => name)]);
  const headers = shown.map((i) => {
    const button = element("button", { type: "button" }, capitalized(columns[i].label));
    button.addEventListener("click", () => {
      const directions = columns[i].unit ? ["descending", "ascending"] : ["ascending", "descending"];
      const direction = directions[directions.indexOf(button.parentElement.getAttribute("aria-sort")) + 1];
      orders.set(key, direction && { column: i, direction });
      sort();
      view.scrollTop = 0;
    });
    return element("th", { scope: "col", class: kinds[i] }, columns[i].label ? button : null);
  });
  function sort() {
    const { column, direction } = orders.get(key) ?? {};
    headers.forEach((header, n) => shown[n] === column ? header.setAttribute("aria-sort", direction) : header.removeAttribute("aria-sort"));
    const sorted = direction ? [...rows].sort((a, b) => compare(a[column].value, b[column].value, direction))
      : reversed ? [...rows].reverse() : rows;
    body.replaceChildren(...sorted.map((row) => lines.get(row)));
  }
  sort();
  const view = element("div", { class: metrics.some(Boolean) ? "scroll tall" : "scroll", tabindex: 0, role: "group", "aria-label": title },
    element("table", {}, element("thead", {}, element("tr", {}, headers)), body));
  return view;
}

/** Compares raw values. Unknown ones come last in both directions. */
function compare(a, b, direction) {
  const isUnknown = (value) => String(value ?? "") === "";
  if (isUnknown(a) || isUnknown(b)) return isUnknown(a) - isUnknown(b);
  const difference = typeof a === "number" && typeof b === "number" ? a - b : COLLATOR.compare(a, b);
  return direction === "ascending" ? difference : -difference;
}

/** A cell's text. It leads to the page that its link column names, or else to the provider. */
export function linkedText(columns, row, i) {
  const valueOf = (name) => row[columns.findIndex((column) => column.name === name)]?.value;
  const hasPages = !document.body.matches(".report");
  const anchor = (text, target) => hasPages && objectLink(target) ? element("a", { href: objectLink(target) }, text) : null;
  const target = valueOf(`${columns[i].name}_link`) ?? (i === 0 ? valueOf("link") : null);
  const { value, text } = row[i];
  if (Array.isArray(target) && Array.isArray(value) && value.length > 0) {
    return value.flatMap((one, n) => [n > 0 && ", ", anchor(one, target[n]) ?? one]);
  }
  const isExternal = i === 0 && /^https?:\/\//.test(valueOf("url"));
  return anchor(text, target) ?? (isExternal ? element("a", { href: valueOf("url"), target: "_blank", class: "external" }, text) : text);
}

/** A paragraph for each note, such as one about missing data. */
export function noteViews({ notes }) {
  return notes.map((note) => element("p", { class: note.startsWith("Listed:") ? "listed" : "note" }, note));
}
