// Draws line and bar charts with ECharts. The colours come from style.css.
import { duration, element, heading } from "./dom.js";

const DARK = matchMedia("(prefers-color-scheme: dark)");
const PHONE = matchMedia("(max-width: 580px)");
/**
 * The possible intervals between the grid lines of a duration axis, in seconds. Longer intervals
 * are whole days.
 */
const TIME_STEPS = [1, 5, 15, 60, 120, 300, 900, 1_800, 3_600, 7_200, 14_400, 21_600, 43_200];
const SYMBOLS = ["circle", "diamond", "rect"];
const MONTHS = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(" ");

/**
 * A custom element that renders an ECharts chart once it has a size, and disposes of it on removal.
 */
class Chart extends HTMLElement {
  #chart;
  #draw = () => this.#chart?.setOption(this.options());
  #size = new ResizeObserver(() => {
    if (this.hidden) return;
    if (this.#chart) return this.#chart.resize();
    this.#chart = echarts.init(this, null, { renderer: "svg" });
    this.#chart.on("click", ({ dataIndex, data }) => this.open?.(dataIndex, data.column));
    this.#draw();
  });

  connectedCallback() {
    this.#size.observe(this);
    DARK.addEventListener("change", this.#draw);
  }

  disconnectedCallback() {
    this.#size.disconnect();
    DARK.removeEventListener("change", this.#draw);
    this.#chart?.dispose();
  }
}

// Define the element only now, because ECharts is loaded last, while the first requests are already
// running.
addEventListener("DOMContentLoaded", () => customElements.define("hookline-chart", Chart));

/** Creates a chart from a table. A click on a bar or point calls the optional open(row, column). */
export function chartView(panel, table, open) {
  const label = `Chart: ${panel.title}. The Table button shows its numbers.`;
  return Object.assign(element("hookline-chart", { role: "img", "aria-label": label }), {
    open,
    options: () => options(panel, table),
  });
}

/**
 * Returns the grid interval and label format of the y axis. Durations are formatted as in the
 * tables.
 */
function valueScale(panel, table) {
  const { unit } = table.columns[1];
  if (unit === "SHARE") return { formatter: "{value} %" };
  if (unit === "NUMBER") return { formatter: "{value}", minInterval: 1 };
  const isWorkingTime = unit === "WORKING_SECONDS";
  const minStep = Math.max(peakOf(panel, table) / 4, isWorkingTime ? 60 : 1);
  const interval =
    TIME_STEPS.find((step) => step >= minStep) ?? Math.ceil(minStep / 86_400) * 86_400;
  const format = isWorkingTime ? workingDuration : duration;
  return {
    formatter: (seconds) => (seconds === 0 ? "0" : format(seconds)),
    interval,
    max: ({ max }) => Math.max(1, Math.ceil(max / interval)) * interval,
  };
}

/**
 * Formats working time for an axis, in hours rather than days. It omits the word "working", which
 * is in the caption and would not fit on a phone.
 */
function workingDuration(seconds) {
  return seconds < 86_400 ? duration(seconds) : `${seconds / 3_600} h`;
}

/** Returns the height of a chart's highest point or bar. */
function peakOf(panel, table) {
  const valuesByRow = table.rows.map((row) => row.slice(1).map(({ value }) => value));
  return Math.max(0, ...(panel.chart === "stacked" ? valuesByRow.map(sum) : valuesByRow.flat()));
}

export function sum(values) {
  return values.reduce((total, value) => total + value, 0);
}

function colour(name) {
  return getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim();
}

function axisText({ name, label }, text) {
  if (name !== "period_start") return text;
  const [year, month, day] = text.split(/[- ]/).map(Number);
  if (label === "minute") return text.slice(-5);
  if (label === "hour") return `${day} ${MONTHS[month - 1]} ${text.slice(-5)}`;
  if (label === "year") return year;
  return ["day", "week"].includes(label)
    ? `${day} ${MONTHS[month - 1]}`
    : `${MONTHS[month - 1]} ${year}`;
}

function tooltip(columns, row, isRunning) {
  return element(
    "div",
    { class: "tooltip" },
    columns.flatMap((column, i) => [
      element("span", {}, heading(column)),
      element("strong", {}, row[i].text, i === 0 && isRunning && ", so far"),
    ]),
  );
}

/** Returns ECharts' series for all columns after the first. */
function series(panel, { columns, rows }, divisor, running) {
  return columns.slice(1).flatMap((column, i) => {
    const color = colour(column.label === "failed" ? "series-failed" : `series-${i % 4}`);
    const point = ({ value }) => ({
      value: value === null ? null : value / divisor,
      column: i + 1,
    });
    const common = {
      name: heading(column),
      color,
      data: rows.map((row) => point(row[i + 1])),
    };
    return panel.chart === "line"
      ? lineSeries(common, SYMBOLS[i % 3], running)
      : barSeries(common, panel.chart === "stacked", running);
  });
}

/** Returns a bar series. A period that has not ended is drawn as a pale bar. */
function barSeries(common, isStacked, running) {
  if (running) common.data.at(-1).itemStyle = { opacity: 0.4 };
  return { ...common, type: "bar", stack: isStacked ? "all" : undefined, barMaxWidth: 36 };
}

/**
 * Returns a line series. A period that has not ended is drawn by a second series, as a hollow point
 * at the end of a dashed line.
 */
function lineSeries(common, symbol, running) {
  const { data, color } = common;
  const line = {
    ...common,
    type: "line",
    symbol,
    symbolSize: data.length > 40 ? 5 : 9,
    showAllSymbol: true,
    connectNulls: true,
  };
  if (!running) return line;
  const last = {
    ...data.pop(),
    itemStyle: { color: colour("card"), borderColor: color, borderWidth: 1.5 },
  };
  const start = data.map((point, n) =>
    n === data.length - 1 ? { ...point, symbol: "none" } : null,
  );
  return [line, { ...line, data: [...start, last], lineStyle: { type: [3, 3], opacity: 0.7 } }];
}

/**
 * Returns the label options of the x axis, which labels only some periods, but every named
 * category.
 */
function labelLayout({ columns, rows }) {
  if (columns[0].name === "period_start") {
    // Labels are counted from the end, so that the running period always has a label.
    return { interval: (row) => (rows.length - 1 - row) % Math.ceil(rows.length / 5) === 0 };
  }
  const rotate = PHONE.matches || rows.length > 4 ? 30 : 0;
  return { interval: 0, rotate, width: 90, overflow: "truncate" };
}

function options(panel, table) {
  const { columns, rows } = table;
  const { unit } = columns[1];
  const { formatter, ...lines } = valueScale(panel, table);
  const axisName =
    unit !== "NUMBER" || panel.title.toLowerCase().includes(panel.unit) ? "" : panel.unit;
  const isRunning = (row) =>
    table.running && columns[0].name === "period_start" && row === rows.length - 1;
  const running = isRunning(rows.length - 1);
  const hasLegend = columns.length > 2;
  const hasTwoLegendRows = PHONE.matches && columns.length > 4;
  const text = { color: colour("muted") };
  const line = { lineStyle: { color: colour("line") } };
  return {
    animation: false,
    textStyle: { fontFamily: getComputedStyle(document.body).fontFamily },
    grid: {
      left: 4,
      right: 10,
      top: axisName ? 28 : 12,
      bottom: 40 + (hasLegend ? 20 : 0) + (hasTwoLegendRows ? 18 : 0),
      outerBounds: { left: 0, right: 0, top: 0, bottom: hasLegend ? 24 : 0 },
    },
    legend: {
      show: hasLegend,
      type: hasTwoLegendRows ? "plain" : "scroll",
      bottom: 2,
      padding: 0,
      icon: "roundRect",
      itemWidth: 10,
      itemHeight: 10,
      itemGap: 8,
      textStyle: text,
    },
    tooltip: {
      trigger: "axis",
      confine: true,
      backgroundColor: colour("card"),
      borderColor: colour("line"),
      formatter: ([{ dataIndex }]) => tooltip(columns, rows[dataIndex], isRunning(dataIndex)),
    },
    xAxis: {
      type: "category",
      axisLine: line,
      data: rows.map(
        ([cell], row) => `${axisText(columns[0], cell.text)}${isRunning(row) ? "\nso far" : ""}`,
      ),
      axisLabel: { ...text, lineHeight: 14, ...labelLayout(table) },
    },
    yAxis: {
      name: axisName,
      nameTextStyle: { ...text, align: "left" },
      nameGap: 10,
      splitNumber: 4,
      splitLine: line,
      ...lines,
      axisLabel: { ...text, formatter },
    },
    series: series(panel, table, unit === "SHARE" ? 0.01 : 1, running),
  };
}
