// Downloads a ResultTable of the API as CSV (RFC 4180) that is safe to open in a spreadsheet.
import { element, heading } from "./dom.js";
import { plugin } from "./plugin.js";

const UNITS = { SECONDS: "seconds", WORKING_SECONDS: "working seconds", SHARE: "share of 1" };
const TIMESTAMP = /^\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d(\.\d+)?Z?$/;
/**
 * Matches the positions at which a spreadsheet could see the start of a formula. These include
 * positions after a semicolon, tab or line break, which start a cell under other separator
 * settings.
 */
const FORMULA = /^(?=[\t\r\n])|(?<=^|[;\t\r\n])(?=[\s\p{C}"]*[=+\-@＝＋－＠﹦﹢﹣﹫])/gu;

/** Formats a field. Quotes a text, and puts an apostrophe before anything that looks like a formula. */
function field(value) {
  if (typeof value === "number") return String(value);
  const text = [value ?? ""].flat().join(", ");
  return text && `"${text.replace(FORMULA, "'").replaceAll('"', '""')}"`;
}

function areTimestamps(values) {
  const present = values.filter(Boolean);
  return present.length > 0 && present.every((value) => TIMESTAMP.test(value));
}

function header({ columns, rows }, i) {
  const { label, unit } = columns[i];
  // The raw values are in UTC, whichever zone the label names.
  const isTime = areTimestamps(rows.map((row) => row[i].value));
  if (isTime) return label.replace(/( \(\S+\))?$/, " (UTC)");
  return UNITS[unit] ? `${label} (${UNITS[unit]})` : label;
}

/**
 * Returns a table's raw values as CSV, without the link columns. The byte order mark tells Excel
 * that it is UTF-8.
 */
function csv(table) {
  const kept = [...table.columns.keys()].filter(
    (i) => !/(^|_)link$/.test(table.columns[i].name) && plugin.isInCsv(table.columns[i]),
  );
  const lines = [
    kept.map((i) =>
      heading(table.columns[i], plugin.csvHeader(table.columns, i) ?? header(table, i)),
    ),
    ...table.rows.map((row) => kept.map((i) => row[i].value)),
  ];
  return `\ufeff${lines.map((values) => `${values.map(field).join(",")}\r\n`).join("")}`;
}

/**
 * Creates the button that downloads a table. The file is named after the title. If the page has only
 * some of the rows, load() returns the whole table, or nothing if it fails.
 */
export function csvButton(table, title, load = () => table) {
  const button = element(
    "button",
    { type: "button", class: "csv", "aria-label": `Download CSV: ${title}` },
    "CSV",
  );
  button.addEventListener("click", async () => {
    const whole = await load();
    if (!whole) return;
    const href = URL.createObjectURL(new Blob([csv(whole)], { type: "text/csv;charset=utf-8" }));
    const name = title
      .toLowerCase()
      .replace(/[^\p{L}\d]+/gu, "-")
      .slice(0, 80);
    element("a", { href, download: `hookline-${name}.csv` }).click();
    setTimeout(() => URL.revokeObjectURL(href), 60_000);
  });
  return button;
}
