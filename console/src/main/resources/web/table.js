// Shows a Table of the API.
import { capitalized, element } from "./dom.js";

/**
 * A table that scrolls inside its frame. A column "url" becomes a link on the first column.
 * content(row, i) may return what a cell shows instead of its text.
 */
export function tableView({ columns, rows }, title, content = () => null) {
  const url = columns.findIndex(({ name }) => name === "url");
  const kind = (i) => columns[i].unit ? "number" : rows.some((row) => row[i].text.length > 28) && "long";
  const kinds = columns.map((_, i) => kind(i));
  const cell = (row, i) => i === 0 && /^https?:\/\//.test(row[url]?.value)
    ? element("a", { href: row[url].value, target: "_blank", class: "external" }, row[i].text)
    : content(row, i) || row[i].text;
  const line = (make) => element("tr", {}, columns.map((column, i) => i !== url && make(i, column)));
  return element("div", { class: "scroll", tabindex: 0, role: "group", "aria-label": title },
    element("table", {},
      element("thead", {}, line((i, { label }) => element("th", { scope: "col", class: kinds[i] }, capitalized(label)))),
      element("tbody", {}, rows.map((row) => line((i) => element("td", { class: kinds[i] }, cell(row, i)))))));
}

/** A paragraph for each note about missing data. */
export function noteViews({ notes }) {
  return notes.map((note) => element("p", { class: "note" }, note));
}
