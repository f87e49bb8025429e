// Renders a metric with its counts, verdict and trend, either as a headline or as one cell of a
// table. Only a finding gets a colour or an arrow, because a mere difference between two periods
// may be chance.
import { capitalized, element } from "./dom.js";
import { objectLink } from "./url.js";

const FINDINGS = ["worse", "better", "stalled"];
const UNTESTED = "Too little data to test for a shift";

/** Creates the headline numbers of a page. link(details) returns the URL of an explanation. */
export function headlineViews({ columns, rows, running }, link) {
  const start = firstPeriod(rows.map((row) => row.at(-1).value));
  const tiles = rows.map(([metric, value, counts, previous, verdict, trend]) => {
    const [explain, series] = metric.value.split(/:(.*)/);
    const href = explain && link ? link({ explain, series }) : null;
    return element(
      href ? "a" : "div",
      { href },
      element("span", { class: "label" }, metric.text),
      valueView(value, isUntested(value, verdict)),
      element("span", { class: "label counts" }, capitalized(counts.value)),
      previous.text !== "–" &&
        element(
          "span",
          { class: "label", title: columns[3].label },
          "Previous period: ",
          element("span", { class: "previous" }, previous.text),
        ),
      findingView(verdict, explain),
      sparkline(trend.value.slice(start), running),
    );
  });
  const view = element("div", { class: "values" }, tiles);
  return [view, metricLegend(view)];
}

/** Returns the footnote for the asterisk on untested values, or "" if the view has none. */
function metricLegend(view) {
  return view.querySelector(".untested") ? element("p", { class: "legend" }, `* ${UNTESTED}.`) : "";
}

/**
 * Returns a footnote for a table that says how many values of each metric had too little data to
 * test.
 */
export function untestedNote({ columns, rows }) {
  const metrics = columns.flatMap(({ name, label }, i) => {
    const verdict = columns.findIndex((column) => column.name === `${name}_verdict`);
    const count = rows.filter((row) => isUntested(row[i], row[verdict])).length;
    return count > 0 ? `${label} in ${count} of ${rows.length}` : [];
  });
  if (metrics.length === 0) return "";
  return element(
    "p",
    { class: "legend" },
    `${UNTESTED}: ${metrics.join(", ")} ${rows.length > 1 ? "rows" : "row"}.`,
  );
}

function isUntested({ value }, verdict) {
  return value !== null && verdict?.value === "too little data";
}

function valueView({ text }, isMarked) {
  const mark = { class: "untested", role: "img", "aria-label": UNTESTED };
  return element("span", {}, element("strong", {}, text), isMarked && element("span", mark, "*"));
}

/**
 * Renders a finding as a link if there is an href, and otherwise with the two values that it
 * compares. For a shift, an arrow shows whether the value rose or fell.
 */
function findingView(verdict, metric, href, isRepeated) {
  if (!FINDINGS.includes(verdict?.value)) return null;
  const [since, values] = verdict.text.split(/: (?!.*: )/);
  const sign = { worse: 1, better: -1 }[verdict.value] * (/frequency/.test(metric) ? -1 : 1);
  return element(
    href ? "a" : "span",
    { href, class: "verdict", "data-mark": verdict.value, "data-sign": sign || null },
    isRepeated ? `Also ${verdict.value} ` : `${capitalized(since)} `,
    !href && element("span", {}, values ?? ""),
  );
}

/**
 * Returns whether a column is drawn inside another column's cell, as lead_time_trend is in
 * lead_time.
 */
export function isPartOfMetric(columns, { name }) {
  const [, metric] = /^(.+)_(counts|verdict|trend)$/.exec(name) ?? [];
  return [metric, `${metric}_counts`].every((needed) =>
    columns.some((column) => column.name === needed),
  );
}

/**
 * Returns a function that draws a metric's cell from several columns, such as lead_time,
 * lead_time_counts, lead_time_verdict and lead_time_trend. Returns null if column i is not a
 * metric.
 */
export function metricCells({ columns, rows, running }, i) {
  const indexOf = (wanted) => columns.findIndex(({ name }) => name === wanted);
  const part = (row, n, suffix) => row[indexOf(`${columns[n].name}_${suffix}`)];
  if (indexOf(`${columns[i].name}_counts`) < 0) return null;
  const isTrend = (_, n) => columns[n].name.endsWith("_trend");
  const start = firstPeriod(rows.flatMap((row) => row.filter(isTrend)).map(({ value }) => value));
  // Show the counts only where they explain a missing value or a share, and do not repeat the same
  // phrase within a row.
  const phrase = (row, n) =>
    (row[n].value === null || (columns[n].unit === "SHARE" && row[n].value > 0)) &&
    part(row, n, "counts")?.text.replace(/[\d,]+/g, "");
  const hasNews = (row) =>
    ![false, "no known failure"].includes(phrase(row, i)) &&
    row.findIndex((_, n) => phrase(row, n) === phrase(row, i)) === i;
  const since = (row, n) => part(row, n, "verdict")?.text.split(": ")[0];
  const style = `--value-width: ${Math.max(...rows.map((row) => row[i].text.length))}ch`;
  return (row) => {
    const [counts, verdict, trend] = ["counts", "verdict", "trend"].map((s) => part(row, i, s));
    const isRepeated = row.findIndex((_, n) => since(row, n) === since(row, i)) < i;
    const href = objectLink(row[indexOf("link")]?.value);
    const shortCounts = counts.text.replace(/(?<=\d) deployments?$/, "");
    const title = [counts.text, verdict?.text].filter(Boolean).join("; ");
    return element(
      "div",
      { class: "metric", title, style },
      valueView(row[i]),
      sparkline(trend?.value.slice(start) ?? [], running, 3) ||
        (hasNews(row) && element("span", { class: "label" }, shortCounts)),
      findingView(verdict, columns[i].name, href, isRepeated),
    );
  };
}

/** Returns the index of the first period in which any trend has data. */
function firstPeriod(trends) {
  return Math.max(
    0,
    (trends[0] ?? []).findIndex((_, i) => trends.some((trend) => trend[i])),
  );
}

/**
 * Draws a sparkline with one bar for each period, and a gap for a missing value. Returns null if
 * fewer than minBars values are above 0.
 */
function sparkline(values, running, minBars = 1) {
  if (values.filter(Boolean).length < minBars) return null;
  const highest = Math.max(...values);
  const step = 100 / Math.max(values.length, 8);
  const bars = values.map((value, i) =>
    value === null ? "" : `M${i * step} 20v${-1 - (19 * value) / highest}h${0.8 * step}V20z`,
  );
  const last = running && bars.pop();
  return element(
    "svg",
    {
      class: "sparkline",
      viewBox: "0 0 100 20",
      preserveAspectRatio: "none",
      "aria-hidden": "true",
    },
    element("path", { d: bars.join("") }),
    last ? element("path", { class: "running", d: last }) : null,
  );
}
