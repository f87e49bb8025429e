// Draws line and bar charts with ECharts. The colours are those of style.css.
import { capitalized, element } from "./dom.js";

const DARK = matchMedia("(prefers-color-scheme: dark)");
const TIME_UNITS = [[86_400, " d"], [3_600, " h"], [60, " min"], [1, " s"]];
const MONTHS = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(" ");

/** Renders once it has a size, and disposes of the chart when it is removed. */
class Chart extends HTMLElement {
  #chart;
  #draw = () => this.#chart?.setOption(this.options());
  #size = new ResizeObserver(() => {
    if (this.hidden) return;
    if (this.#chart) return this.#chart.resize();
    this.#chart = echarts.init(this, null, { renderer: "svg" });
    this.#chart.on("click", ({ dataIndex, seriesIndex }) => this.open?.(dataIndex, seriesIndex + 1));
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

// ECharts is loaded last, while the first requests are already running.
addEventListener("DOMContentLoaded", () => customElements.define("hookline-chart", Chart));

/** Creates a chart from a table. A click on a bar or point calls the optional open(row, column). */
export function chartView(panel, table, open) {
  const label = `Chart: ${panel.title}. The button Table shows its numbers.`;
  return Object.assign(element("hookline-chart", { role: "img", "aria-label": label }),
    { open, options: () => options(panel, table) });
}

function colour(name) {
  return getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim();
}

/** Returns the divisor and the unit of the y axis, so that durations have round hours or days. */
function scale({ columns, rows }) {
  if (columns[1].unit !== "SECONDS") return columns[1].unit === "SHARE" ? [0.01, " %"] : [1, ""];
  const max = Math.max(...rows.map((row) => row.slice(1).reduce((sum, { value }) => sum + value, 0)));
  return TIME_UNITS.find(([seconds]) => max >= 3 * seconds) ?? TIME_UNITS.at(-1);
}

function axisText({ name, label }, text) {
  if (name !== "period_start") return text;
  const [year, month, day] = text.split("-").map(Number);
  if (label === "year") return year;
  return ["day", "week"].includes(label) ? `${day} ${MONTHS[month - 1]}` : `${MONTHS[month - 1]} ${year}`;
}

function seriesName({ label }) {
  return capitalized(label.replace(/^p(\d0)$/, "$1th percentile"));
}

function tooltip(columns, row) {
  return element("div", { class: "tooltip" },
    columns.flatMap((column, i) => [element("span", {}, seriesName(column)), element("strong", {}, row[i].text)]));
}

function options(panel, table) {
  const { columns, rows } = table;
  const [divisor, unit] = scale(table);
  const text = { color: colour("muted") };
  const line = { lineStyle: { color: colour("line") } };
  return {
    animation: false,
    textStyle: { fontFamily: getComputedStyle(document.body).fontFamily },
    grid: { left: 4, right: 8, top: unit ? 12 : 28, bottom: 48, outerBounds: { left: 0, right: 0, top: 0, bottom: 24 } },
    legend: { bottom: 2, padding: 0, icon: "roundRect", itemWidth: 10, itemHeight: 10, itemGap: 14, textStyle: text },
    tooltip: {
      trigger: "axis", confine: true, backgroundColor: colour("card"), borderColor: colour("line"),
      formatter: ([{ dataIndex }]) => tooltip(columns, rows[dataIndex]),
    },
    xAxis: { type: "category", data: rows.map(([cell]) => axisText(columns[0], cell.text)), axisLabel: text, axisLine: line },
    yAxis: {
      name: unit ? "" : panel.unit, nameTextStyle: { ...text, align: "left" }, nameGap: 10, splitNumber: 4, splitLine: line,
      minInterval: unit ? 0 : 1, axisLabel: { ...text, formatter: `{value}${unit}` },
    },
    series: columns.slice(1).map((column, i) => ({
      name: seriesName(column),
      type: panel.chart === "line" ? "line" : "bar",
      stack: panel.chart === "stacked" ? "all" : undefined,
      color: colour(column.name === "failed" ? "series-failed" : `series-${i % 4}`),
      symbol: ["circle", "diamond", "rect"][i % 3], symbolSize: rows.length > 40 ? 5 : 9, showAllSymbol: true, barMaxWidth: 36,
      data: rows.map((row) => row[i + 1].value === null ? null : row[i + 1].value / divisor),
    })),
  };
}
