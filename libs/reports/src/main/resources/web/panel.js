// Shows one panel as headline numbers, a chart or a table.
import { chartView, stackedRowsView } from "./chart.js";
import { csvButton } from "./csv.js";
import { element } from "./dom.js";
import { headlineViews, metricLegend } from "./metric.js";
import { noteViews, shownColumns, tableView } from "./table.js";
import { navigate } from "./url.js";

/**
 * Creates a panel's card. Without a table it shows "Not loaded".
 * link(details) returns the URL of the explanation. A report has no links. timeUnit is that of the page's charts.
 */
export function panelCard(panel, { table, link, note, timeUnit }) {
  const shown = table && { ...table, rows: rowsWithData(table) };
  const explainLink = link && panel.explains && ((details) => link({ explain: panel.explains, ...details }));
  const actions = element("div", { class: "actions" },
    panel.chart !== "value" && shown?.rows.length > 0 && csvButton(shown, panel.title),
    explainLink && element("a", { href: explainLink(), "aria-label": `Explain: ${panel.title}` }, "Explain"));
  const card = element("section", { id: `panel-${panel.name}`, class: `card ${panel.chart}` },
    element("div", { class: "title" }, element("h2", {}, panel.title), note && element("span", { class: "tag" }, note), actions),
    element("p", {}, panel.about), table && noteViews(table));
  card.classList.toggle("wide", ["value", "stacked-rows"].includes(panel.chart) || (shown?.rows.length > 0 && shownColumns(shown).length > 5));
  if (!shown?.rows.length) {
    card.append(element("p", { class: "empty" }, !table ? "Not loaded" : panel.chart === "table" ? "None" : "No data"));
  } else if (panel.chart === "value") {
    card.append(...headlineViews(shown, link));
  } else if (panel.chart === "table") {
    card.append(tableView({ ...shown, reversed: shown.columns[0].name === "period_start" }, panel.title), metricLegend(shown) || "");
  } else if (panel.chart === "stacked-rows") {
    card.append(figure(panel, stackedRowsView(panel, shown, timeUnit), tableView(shown, panel.title), actions));
  } else {
    const { columns, rows } = shown;
    const pointLink = (row, i) => explainLink(columns[0].name === "period_start"
      ? { at: row[0].value, series: columns[i].label } : { series: row[0].value });
    const chart = chartView(panel, shown, timeUnit, explainLink ? (row, i) => navigate(pointLink(rows[row], i)) : null);
    const numbers = tableView(shown, panel.title, (row, i) => explainLink && i > 0 && element("a", { href: pointLink(row, i) }, row[i].text));
    card.append(figure(panel, chart, numbers, actions));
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

/** Shows a chart, or its table: that has the same numbers and links, for keyboards and screen readers. */
function figure(panel, chart, numbers, actions) {
  const toggle = element("button", { "aria-pressed": "false", "aria-label": `Table: ${panel.title}` }, "Table");
  numbers.hidden = true;
  toggle.addEventListener("click", () => {
    toggle.ariaPressed = chart.hidden = numbers.hidden;
    numbers.hidden = !chart.hidden;
  });
  actions.prepend(toggle);
  return element("div", { class: "figure" }, chart, numbers);
}
