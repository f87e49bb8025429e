// Shows a metric with its counts, verdict and trend: as a headline, or as one cell of a table.
// Only a verdict of the findings gives a colour or an arrow. A difference between two periods may be chance.
import { capitalized, element } from "./dom.js";
import { objectLink } from "./url.js";

const MARKS = ["worse", "better", "stalled"];
const RUNNING = "A faded last bar is a period that has not ended.";

/** Creates the headline numbers of a page. link(details) returns the URL of an explanation. */
export function headlineViews({ columns, rows, running }, link) {
  const trends = rows.map((row) => row.at(-1).value ?? []);
  const start = firstPeriod(trends);
  const headlines = rows.map((row, i) =>
    headlineView(row, sparkline(trends[i].slice(start), running), link),
  );
  const [, previousDays] = /\((.*)\)/.exec(columns[3].label);
  const isMarked = rows.some((row) => MARKS.includes(row[4].value));
  const legend = [
    rows.some((row) => row[3].value !== null) &&
      `“Before” is ${previousDays}. A difference ${isMarked ? "without a colour " : ""}may be chance.`,
    running && trends.some((trend) => trend.at(-1) != null) && RUNNING,
  ].filter(Boolean);
  return [
    element("div", { class: "values" }, headlines),
    element("p", { class: "legend" }, legend.join(" ")),
  ];
}

function headlineView([metric, value, counts, previous, verdict, band], trendView, link) {
  const [explain, series] = metric.value?.split(/:(.*)/) ?? [];
  const href = explain && link ? link({ explain, series }) : null;
  return element(
    href ? "a" : "div",
    { href },
    element("span", { class: "label" }, metric.text),
    element("strong", {}, value.text),
    element("span", { class: "label counts" }, counts.value ? capitalized(counts.text) : ""),
    previous.value !== null && element("span", { class: "label" }, `Before: ${previous.text}`),
    verdict.value ? verdictView(verdict, explain) : null,
    band.value ? element("span", { class: "tag" }, `${capitalized(band.text)} · DORA 2023`) : null,
    trendView,
  );
}

/** Shows a verdict, as a link if there is an href. The arrow of a shift says whether the value rose or fell. */
function verdictView({ value, text }, metric, href) {
  const sign = { worse: 1, better: -1 }[value] * (metric === "deployment-frequency" ? -1 : 1);
  return element(
    href ? "a" : "span",
    {
      href,
      class: "verdict",
      "data-mark": MARKS.includes(value) && value,
      "data-sign": sign || null,
    },
    capitalized(text),
  );
}

/** Returns whether a column belongs to the cell of another one, as lead_time_trend does to lead_time. */
export function isPartOfMetric(columns, { name }) {
  const [, metric] = /^(.+)_(counts|before|verdict|trend)$/.exec(name) ?? [];
  return [metric, `${metric}_counts`].every((needed) =>
    columns.some((column) => column.name === needed),
  );
}

/** Returns a function that draws a row's cell for the column m from m, m_counts, m_verdict and m_trend. Null for other columns. */
export function metricCells({ columns, rows, running }, i) {
  const indexOf = (wanted) => columns.findIndex(({ name }) => name === wanted);
  const [counts, verdict, trend] = ["counts", "verdict", "trend"].map((part) =>
    indexOf(`${columns[i].name}_${part}`),
  );
  if (counts < 0) return null;
  const isTrend = (_, n) => columns[n].name.endsWith("_trend");
  const start = firstPeriod(rows.flatMap((row) => row.filter(isTrend)).map(({ value }) => value));
  const metric = columns[i].name.replaceAll("_", "-");
  // The page of the service or team starts with the finding.
  const href = (row) =>
    MARKS.includes(row[verdict].value) && objectLink(row[indexOf("link")].value);
  return (row) =>
    element(
      "div",
      { class: "metric" },
      element("strong", {}, row[i].text),
      element("span", { class: "label" }, row[counts].text),
      row[i].value !== null && sparkline(row[trend]?.value.slice(start) ?? [], running),
      row[verdict]?.value ? verdictView(row[verdict], metric, href(row)) : null,
    );
}

/** Explains the marks of a table's metric cells, if it has any. */
export function metricLegend({ columns, running }) {
  return (
    columns.some(({ name }) => name.endsWith("_trend")) &&
    element(
      "p",
      { class: "legend" },
      "A colour marks a finding of the last 26 weeks. A value without a verdict was not tested. ",
      "Each trend has its own scale. ",
      running && RUNNING,
    )
  );
}

/** Returns the index of the first period in which any trend has data. */
function firstPeriod(trends) {
  return Math.max(
    0,
    (trends[0] ?? []).findIndex((_, i) => trends.some((trend) => trend[i])),
  );
}

/** Draws a bar for each period. A value of 0 is a thin bar, and a missing value is a gap. */
function sparkline(values, running) {
  const highest = Math.max(...values) || 1;
  const step = 100 / Math.max(values.length, 8);
  const bars = values.map((value, i) =>
    value === null ? "" : `M${i * step} 20v${-1 - (19 * value) / highest}h${0.8 * step}V20z`,
  );
  const last = running && bars.pop();
  return (
    values.length > 0 &&
    element(
      "svg",
      {
        class: "sparkline",
        viewBox: "0 0 100 20",
        preserveAspectRatio: "none",
        "aria-hidden": "true",
      },
      element("path", { d: bars.join("") }),
      last ? element("path", { class: "running", d: last }) : null,
    )
  );
}
