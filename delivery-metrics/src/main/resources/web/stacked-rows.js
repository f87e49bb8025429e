// Draws rows of stacked bars as HTML.
import { sum } from "./chart.js";
import { capitalized, duration, element, folded } from "./dom.js";
import { linkedText } from "./table.js";

/**
 * Creates a bar for each row, stacked from the parts of its lead time. The row's name links to its
 * page.
 */
export function stackedRowsView(panel, { columns, rows }) {
  const [title, lead, note] = ["title", "lead_seconds", "note"].map((name) =>
    columns.findIndex((column) => column.name === name),
  );
  const parts = [...columns.keys()].filter((i) => columns[i].unit === "SECONDS" && i !== lead);
  const total = (row) => row[lead]?.value ?? sum(parts.map((i) => row[i].value));
  const longest = Math.max(...rows.map(total)) || 1;
  function rowView(row) {
    const name = element(
      "div",
      { class: "name", title: row[title]?.value },
      linkedText(columns, row, 0),
      row[note]?.value ? ` (${row[note].value}) ` : " ",
      row[title]?.value,
    );
    const segments = parts.map((i) => ({ ...row[i], name: capitalized(columns[i].label) }));
    const amount = row[lead]?.text ?? duration(Math.round(total(row)));
    return element(
      "li",
      {},
      name,
      element("div", {}, stackedBar(segments, total(row), longest)),
      element("span", { class: "number" }, amount),
    );
  }
  const keyView = (i) =>
    element(
      "span",
      { style: `--key: var(--series-${parts.indexOf(i) % 4})` },
      capitalized(columns[i].label),
    );
  const keys = parts.filter((i) => rows.some((row) => row[i].value > 0)).map(keyView);
  return element(
    "div",
    { class: "bars" },
    keys.length > 0 && element("p", { class: "keys" }, keys),
    folded(element("ol", { "aria-label": panel.title }, rows.map(rowView)), true),
  );
}

/** Creates one bar, scaled to the longest row. Segments with an unknown value are left out. */
function stackedBar(segments, total, longest) {
  const known = segments.filter(({ value }) => value !== null);
  const label =
    known.map(({ name, text }) => `${name} ${text}`).join(", ") || "The parts are not known";
  function segmentView(segment) {
    const width = (100 * segment.value) / (total || 1);
    return element("span", {
      style: `width: ${width}%; background: var(--series-${segments.indexOf(segment) % 4})`,
    });
  }
  const style = `width: ${(100 * total) / longest}%`;
  return element(
    "div",
    { class: "stack", role: "img", "aria-label": label, title: label, style },
    known.map(segmentView),
  );
}
