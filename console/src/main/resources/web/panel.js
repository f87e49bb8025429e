// Shows one panel as values, a chart or a table.
import { chartView } from "./chart.js";
import { capitalized, element } from "./dom.js";
import { noteViews, tableView } from "./table.js";

/**
 * Creates a panel's card. Without a table it shows "Not loaded".
 * link(details) returns the URL of the explanation. A report has no links.
 */
export function panelCard(panel, { table, link, note }) {
  const rows = table && rowsWithData(table);
  const explainLink = link && panel.explains && ((details) => link({ explain: panel.explains, ...details }));
  const actions = element("div", { class: "actions" },
    explainLink && element("a", { href: explainLink(), "aria-label": `Explain: ${panel.title}` }, "Explain"));
  const card = element("section", { id: `panel-${panel.name}`, class: `card ${panel.chart}` },
    element("div", { class: "title" }, element("h2", {}, panel.title), note && element("span", { class: "tag" }, note), actions),
    element("p", {}, panel.about));
  card.classList.toggle("wide", panel.chart === "value" || table?.columns.length > 5);
  if (!rows?.length) {
    card.append(element("p", { class: "empty" }, !table ? "Not loaded" : panel.chart === "table" ? "None" : "No data"));
  } else if (panel.chart === "value") {
    const start = rows[0].at(-1).value.findIndex((_, i) => rows.some((row) => row.at(-1).value[i]));
    card.append(...noteViews(table), element("div", { class: "values" }, rows.map((row) => valueView(row, start, link))));
  } else if (panel.chart === "table") {
    card.append(tableView({ ...table, rows }, panel.title));
  } else {
    card.append(chartAndTable(panel, { ...table, rows }, explainLink, actions));
  }
  return card;
}

/** Drops the periods before the first data. A share or a time of 0 is data, a count of 0 is not. */
function rowsWithData({ columns, rows }) {
  if (columns[0].name !== "period_start") return rows;
  const first = rows.findIndex((row) =>
    row.some(({ value }, i) => i > 0 && value !== null && (value !== 0 || columns[i].unit !== "NUMBER")));
  return first < 0 ? [] : rows.slice(first);
}

/** The table has the chart's numbers and links, for keyboards and screen readers. */
function chartAndTable(panel, table, explainLink, actions) {
  const point = (row, i) => table.columns[0].name === "period_start"
    ? { at: row[0].value, series: table.columns[i].label }
    : { series: row[0].value };
  const numbers = tableView(table, panel.title,
    (row, i) => explainLink && i > 0 && element("a", { href: explainLink(point(row, i)) }, row[i].text));
  const open = (row, i) => numbers.querySelector("tbody").rows[row].cells[i].firstChild.click();
  const chart = chartView(panel, table, explainLink && open);
  const toggle = element("button", { "aria-pressed": "false", "aria-label": `Table: ${panel.title}` }, "Table");
  numbers.hidden = true;
  toggle.addEventListener("click", () => {
    toggle.ariaPressed = chart.hidden = numbers.hidden;
    numbers.hidden = !chart.hidden;
  });
  actions.prepend(toggle);
  return element("div", { class: "figure" }, chart, numbers);
}

function valueView([metric, value, counts, before, change, band, trend], start, link) {
  const comparison = change.value === null ? `before: ${before.text}` : `${change.text} from ${before.text}`;
  return element(link ? "a" : "div", { href: link?.({ explain: metric.value }) },
    element("span", { class: "label" }, metric.text),
    element("strong", {}, value.value === null ? "No data" : value.text),
    element("span", { class: "label counts" }, capitalized(counts.text)),
    element("span", { class: "rating" },
      band.value && element("span", { class: `tag ${band.value}` }, `${capitalized(band.value)} · DORA 2023`),
      before.value !== null && element("span", { class: "label" }, comparison)),
    sparkline(trend.value.slice(start)));
}

/** A bar for each period. A value of 0 is a thin one, and no value is a gap. */
function sparkline(values) {
  const highest = Math.max(...values) || 1;
  const step = 100 / Math.max(values.length, 8);
  const path = values.map((value, i) => value === null ? "" : `M${i * step} 20v${-1 - 19 * value / highest}h${0.8 * step}V20z`);
  return element("svg", { viewBox: "0 0 100 20", preserveAspectRatio: "none", "aria-hidden": "true" },
    element("path", { d: path.join("") }));
}
