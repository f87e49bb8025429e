// Shows a ResultTable of the API.
import { element, heading } from "./dom.js";
import { plugin } from "./plugin.js";
import { objectLink } from "./url.js";

const COLLATOR = new Intl.Collator("en", { numeric: true });
/**
 * The sort order that the user chose for each table. It is kept here because a refresh replaces the
 * table.
 */
const orders = new Map();

/**
 * Returns the indexes of the visible columns. Link columns are hidden, because they only supply the
 * links of other cells.
 */
export function shownColumns({ columns }) {
  return [...columns.keys()].filter(
    (i) =>
      !/^(url|link|.*_link)$/.test(columns[i].name) &&
      !plugin.isPartOfCompoundCell(columns, columns[i]),
  );
}

/**
 * Creates a table that scrolls inside its frame. Clicks on a header sort, reverse and restore the order.
 * content(row, i) may return what a cell shows instead of its text.
 */
export function tableView(table, title, content = () => null) {
  const { columns, rows, running } = table;
  const shown = shownColumns(table);
  const compounds = columns.map((_, i) => plugin.compoundCells(table, i));
  const classes = columns.map((_, i) => !compounds[i] && columnClass(table, i));
  const key = JSON.stringify([title, columns.map(({ name }) => name)]);

  const owners = ownerColumns(table, shown);

  function cellView(row, i) {
    const owner = i === 0 && owners.map((n) => row[n].text).join(" · ");
    return element(
      "td",
      { class: classes[i], "data-owner": owner || false },
      content(row, i) || compounds[i]?.(row) || linkedText(columns, row, i),
    );
  }

  function headerView(i) {
    const button = element("button", { type: "button" }, heading(columns[i]));
    button.addEventListener("click", () => {
      const direction = nextDirection(columns[i], button.parentElement.getAttribute("aria-sort"));
      orders.set(key, direction && { column: i, direction });
      sort();
      view.scrollTop = 0;
    });
    return element("th", { scope: "col", class: classes[i] }, columns[i].label ? button : null);
  }

  function sort() {
    const order = orders.get(key);
    headers.forEach(
      (header, n) => (header.ariaSort = shown[n] === order?.column ? order.direction : null),
    );
    const views = sortedRows(table, order).map((row) => rowViews.get(row));
    // Rows with a marked cell come first, so that folding does not hide them.
    const isMarked = (rowView) => rowView.querySelector("[data-mark]") !== null;
    body.replaceChildren(...(order ? views : views.sort((a, b) => isMarked(b) - isMarked(a))));
  }

  const rowViews = new Map(
    rows.map((row) => [
      row,
      element(
        "tr",
        {},
        shown.map((i) => cellView(row, i)),
      ),
    ]),
  );
  if (running && columns[0].name === "period_start") {
    rowViews.get(rows.at(-1))?.classList.add("running");
  }
  const headers = shown.map(headerView);
  const body = element("tbody");
  const view = element(
    "div",
    {
      class: compounds.some(Boolean) ? "scroll tall" : "scroll",
      tabindex: 0,
      role: "group",
      "aria-label": title,
    },
    element("table", {}, element("thead", {}, element("tr", {}, headers)), body),
  );
  sort();
  return view;
}

/**
 * Returns the columns that tell the rows apart if the first does not, such as a job's workflow and
 * repository. On a phone, the first cell repeats them, because only it stays in view.
 */
function ownerColumns({ columns, rows }, shown) {
  const firstNumber = shown.findIndex((i) => columns[i].unit);
  const isUnique = new Set(rows.map((row) => row[0].text)).size === rows.length;
  return isUnique || firstNumber < 0 ? [] : shown.slice(1, Math.min(firstNumber, 3));
}

function columnClass({ columns, rows }, i) {
  if (columns[i].unit) return "number";
  return rows.some((row) => row[i].text.length > 28) && "long";
}

/**
 * Returns the sort direction for the next click. Numbers sort descending first and texts ascending
 * first. The third click returns undefined, which restores the original order.
 */
function nextDirection(column, direction) {
  const directions = column.unit ? ["descending", "ascending"] : ["ascending", "descending"];
  return directions[directions.indexOf(direction) + 1];
}

function sortedRows({ rows }, order) {
  if (!order) return rows;
  const { column, direction } = order;
  return [...rows].sort((a, b) => compare(a[column].value, b[column].value, direction));
}

/** Compares raw values. Unknown values come last in both directions. */
function compare(a, b, direction) {
  const isUnknown = (value) => String(value ?? "") === "";
  if (isUnknown(a) || isUnknown(b)) return isUnknown(a) - isUnknown(b);
  const difference =
    typeof a === "number" && typeof b === "number" ? a - b : COLLATOR.compare(a, b);
  return direction === "ascending" ? difference : -difference;
}

/** Returns a cell's text, linked to the page that its link column names, or else to the provider. */
export function linkedText(columns, row, i) {
  const valueOf = (name) => row[columns.findIndex((column) => column.name === name)]?.value;
  const anchor = (text, target) =>
    objectLink(target) ? element("a", { href: objectLink(target) }, text) : null;
  const target = valueOf(`${columns[i].name}_link`) ?? (i === 0 ? valueOf("link") : null);
  const { value, text } = row[i];
  if (Array.isArray(target) && Array.isArray(value) && value.length > 0) {
    return value.flatMap((name, n) => [n > 0 && ", ", anchor(name, target[n]) ?? name]);
  }
  const isExternal = i === 0 && /^https?:\/\//.test(valueOf("url"));
  return (
    anchor(text, target) ??
    (isExternal
      ? element("a", { href: valueOf("url"), target: "_blank", class: "external" }, text)
      : text)
  );
}

/** Creates a paragraph for each note, such as a note about missing data. */
export function noteViews({ notes }) {
  return notes.map((note) =>
    element("p", { class: /^(Not l|L)isted:/.test(note) ? "listed" : "note" }, note),
  );
}
