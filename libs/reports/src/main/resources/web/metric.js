// Shows a metric with its counts, change and trend: as a headline, or as one cell of a table.
import { capitalized, element } from "./dom.js";

const WORSE_FACTOR = 1.5;
const WORSE_POINTS = 10;
const SIMILAR_PERCENT = 3;
/** The explanations of the headlines that can get worse: times, rates and the frequency. Counts cannot. */
const JUDGED = /-(time|rate|frequency)$|^time-to-|-without-review$/;
const RUNNING = "A faded last bar is a period that has not ended.";

/** Creates the headline numbers of a page. link(details) returns the URL of an explanation. */
export function headlineViews({ rows, running }, link) {
  const trends = rows.map((row) => row.at(-1).value ?? []);
  const start = firstPeriod(trends);
  const headlines = rows.map((row, i) =>
    headlineView(row, sparkline(trends[i].slice(start), running), link),
  );
  const values = element("div", { class: "values" }, headlines);
  const hasRunningBar = running && trends.some((trend) => trend.at(-1) != null);
  return hasRunningBar ? [values, element("p", { class: "legend" }, RUNNING)] : [values];
}

function headlineView([metric, value, counts, previous, change, band], trendView, link) {
  const [explain, series] = metric.value?.split(/:(.*)/) ?? [];
  const href = explain && link ? link({ explain, series }) : null;
  return element(
    href ? "a" : "div",
    { href },
    element("span", { class: "label" }, metric.text),
    element("strong", {}, value.value === null ? "No data" : value.text),
    element("span", { class: "label counts" }, counts.value ? capitalized(counts.text) : ""),
    previous.value !== null && comparisonView(metric, value, previous, change),
    band.value ? element("span", { class: "tag" }, `${capitalized(band.text)} · DORA 2023`) : null,
    trendView,
  );
}

/** Compares a headline with the previous range. Omits a difference that is smaller than the rounding of the values. */
function comparisonView(metric, value, previous, change) {
  const unit = previous.text.endsWith("%") ? "SHARE" : null;
  const isMarked =
    JUDGED.test(metric.value) &&
    isWorse({ name: metric.value.replaceAll("-", "_"), unit }, change.value);
  const earlier = element("span", {}, previous.text);
  const view = (sign, ...text) =>
    element(
      "span",
      { class: isMarked ? "label change worse" : "label change", "data-sign": sign },
      text,
    );
  if (!isMarked && value.text === previous.text) return view(0, "as before");
  if (change.value === null) return view(0, "before: ", earlier);
  if (Math.abs(change.value) < (unit ? 1 : SIMILAR_PERCENT)) {
    return view(0, "about as before: ", earlier);
  }
  return view(
    Math.sign(change.value),
    `${change.text} from `,
    earlier,
    isMarked && element("span", { class: "visually-hidden" }, ", worse"),
  );
}

/** Returns whether a column is shown inside the cell of another one, as lead_time_trend is in lead_time. */
export function isPartOfMetric(columns, { name }) {
  const [, metric] = /^(.+)_(counts|change|trend)$/.exec(name) ?? [];
  return [metric, `${metric}_counts`].every((needed) =>
    columns.some((column) => column.name === needed),
  );
}

/** Returns a function that draws a row's cell for the column m from m, m_counts, m_change and m_trend. Null for other columns. */
export function metricCells({ columns, rows, running }, i) {
  const indexOf = (wanted) => columns.findIndex(({ name }) => name === wanted);
  const [counts, change, trend] = ["counts", "change", "trend"].map((part) =>
    indexOf(`${columns[i].name}_${part}`),
  );
  if (counts < 0) return null;
  const isTrend = (_, n) => columns[n].name.endsWith("_trend");
  const start = firstPeriod(rows.flatMap((row) => row.filter(isTrend)).map(({ value }) => value));
  // The time in review is a part of the lead time. While it is a small part, it swings by chance.
  const compared =
    columns[i].name === "review_time" ? ["review_time", "lead_time"] : [columns[i].name];
  const isMarked = (row) =>
    compared.every((name) => isWorse(columns[indexOf(name)], row[indexOf(`${name}_change`)].value));
  return (row) =>
    element(
      "div",
      { class: "metric" },
      element(
        "div",
        {},
        element("strong", {}, row[i].text),
        " ",
        row[change]?.value != null && changeView(row[change], isMarked(row)),
      ),
      element("span", { class: "label" }, row[counts].text),
      row[i].value !== null && sparkline(row[trend]?.value.slice(start) ?? [], running),
    );
}

/** Explains the marks of a table's metric cells, if it has any. */
export function metricLegend({ columns, running }) {
  return (
    columns.some(({ name }) => name.endsWith("_trend")) &&
    element(
      "p",
      { class: "legend" },
      `Marked: at least ${WORSE_FACTOR} times worse than before, or a rate up by ${WORSE_POINTS} points; the time in review only with the lead time. `,
      "Each trend has its own scale. ",
      running && RUNNING,
    )
  );
}

/** Returns whether a metric got much worse than in its own previous range. */
function isWorse({ name, unit }, change) {
  if (unit === "SHARE") return (name === "success_rate" ? -change : change) >= WORSE_POINTS;
  const factor = 1 + change / 100;
  return (name === "deployment_frequency" ? 1 / factor : factor) >= WORSE_FACTOR;
}

function changeView(change, isMarked) {
  return element(
    "span",
    {
      class: isMarked ? "change worse" : "change",
      "data-sign": isMarked && Math.sign(change.value),
    },
    change.text,
    isMarked && element("span", { class: "visually-hidden" }, ", worse"),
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
