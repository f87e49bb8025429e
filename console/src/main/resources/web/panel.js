// Shows one panel as values, a chart or a table.
import { chartView } from "./chart.js";
import { capitalized, element } from "./dom.js";
import { tableView } from "./table.js";

/**
 * The card of a panel. Without a table it says that the panel was not loaded.
 * link(details) gives the address of the facts; a report has none.
 */
export function panelCard(panel, { table, link, note }) {
  const rows = table && rowsWithData(table);
  const facts = link && panel.explains && ((details) => link({ facts: panel.explains, ...details }));
  const actions = element("div", { class: "actions" },
    facts && element("a", { href: facts(), "aria-label": `Facts: ${panel.title}` }, "Facts"));
  const card = element("section", { id: `panel-${panel.name}`, class: `card ${panel.chart}` },
    element("div", { class: "title" }, element("h2", {}, panel.title), note && element("span", { class: "tag" }, note), actions),
    element("p", {}, panel.about));
  card.classList.toggle("wide", panel.chart === "value" || table?.columns.length > 5);
  if (!rows?.length) {
    card.append(element("p", { class: "empty" }, table ? "No data" : "Not loaded"));
  } else if (panel.chart === "value") {
    card.append(element("div", { class: "values" }, rows.map((row) => valueView(row, link))));
  } else if (panel.chart === "table") {
    card.append(tableView({ ...table, rows }, panel.title));
  } else {
    card.append(chartAndTable(panel, { ...table, rows }, facts, actions));
  }
  return card;
}

/** Leaves out the periods before the first data. A share or a time of 0 is data, a count of 0 is not. */
function rowsWithData({ columns, rows }) {
  if (columns[0].name !== "period_start") return rows;
  const first = rows.findIndex((row) =>
    row.some(({ value }, i) => i > 0 && value !== null && (value !== 0 || columns[i].unit !== "NUMBER")));
  return first < 0 ? [] : rows.slice(first);
}

/** The table has the chart's numbers and links, for keyboards and screen readers. */
function chartAndTable(panel, table, facts, actions) {
  const point = (row, i) => table.columns[0].name === "period_start"
    ? { at: row[0].value, series: table.columns[i].label }
    : { series: row[0].value };
  const numbers = tableView(table, panel.title,
    (row, i) => facts && i > 0 && element("a", { href: facts(point(row, i)) }, row[i].text));
  const open = (row, i) => numbers.querySelector("tbody").rows[row].cells[i].firstChild.click();
  const chart = chartView(panel, table, facts && open);
  const toggle = element("button", { "aria-pressed": "false", "aria-label": `Table: ${panel.title}` }, "Table");
  numbers.hidden = true;
  toggle.addEventListener("click", () => {
    toggle.ariaPressed = chart.hidden = numbers.hidden;
    numbers.hidden = !chart.hidden;
  });
  actions.prepend(toggle);
  return element("div", { class: "figure" }, chart, numbers);
}

function valueView([metric, value, before, change, band, trend], link) {
  const comparison = before.value === null ? "nothing to compare with"
    : change.value === null ? `before: ${before.text}` : `${change.text} from ${before.text}`;
  return element(link ? "a" : "div", { href: link?.({ facts: metric.value }) },
    element("span", { class: "label" }, metric.text),
    element("span", { class: "amount" },
      element("strong", {}, value.value === null ? "No data" : value.text),
      band.value && element("span", { class: `tag ${band.value}`, title: "DORA band: elite, high, medium or low" },
        capitalized(band.value))),
    element("span", { class: "label" }, comparison),
    sparkline(trend.value));
}

function sparkline(trend) {
  const values = trend.slice(Math.max(0, trend.findIndex(Boolean) - 1));
  const highest = Math.max(...values) || 1;
  const path = values.map((value, i) => value === null ? ""
    : `${values[i - 1] == null ? "M" : "L"}${100 * i / (values.length - 1 || 1)} ${20 - 20 * value / highest}h0`);
  return element("svg", { viewBox: "0 0 100 20", preserveAspectRatio: "none", "aria-hidden": "true" },
    element("path", { d: path.join("") }));
}
