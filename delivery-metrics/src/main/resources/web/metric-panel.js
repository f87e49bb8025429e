// Shows a panel of the delivery metrics, on the web page and in the report.
import { element } from "./dom.js";
import { findingViews } from "./findings.js";
import { headlineViews, isPartOfMetric, metricCells, untestedNote } from "./metric.js";
import { panelCard, panelViews } from "./panel.js";
import { plugin } from "./plugin.js";
import { stackedRowsView } from "./stacked-rows.js";
import { noteViews } from "./table.js";

const WIDE_CHARTS = ["value", "findings", "stacked-rows"];

Object.assign(plugin, {
  panelCard: metricPanelCard,
  appearsEarly: ({ chart }) => chart === "findings",
  compoundCells: metricCells,
  isPartOfCompoundCell: isPartOfMetric,
  isInCsv: ({ name }) => !/(^|_)trend$/.test(name),
  csvHeader,
});

/**
 * Creates a card like panelCard, with the extras of the delivery metrics. state.link(changes)
 * returns a URL, and is absent in a report.
 */
export function metricPanelCard(panel, state) {
  const { table, link } = state;
  const card = panelCard(panel, {
    ...state,
    explainLink:
      link && panel.explains && ((details) => link({ explain: panel.explains, ...details })),
    notices: table && [
      table.warnings?.length > 0 && warningsView(table.warnings, link),
      ...(panel.notes === "below" ? [] : noteViews(table)),
    ],
    draw: (_, shown, parts) => metricViews(panel, shown, parts, link),
  });
  if (WIDE_CHARTS.includes(panel.chart)) card.classList.add("wide");
  return card;
}

function metricViews(panel, table, parts, link) {
  if (panel.chart === "findings") {
    return findingViews(table, link, parts.caption.querySelector(".explanation"));
  }
  if (table.rows.length === 0) return panelViews(panel, table, parts);
  if (panel.chart === "value") return headlineViews(table, link);
  if (panel.chart !== "table") {
    const chart = panel.chart === "stacked-rows" && stackedRowsView(panel, table);
    return panelViews(panel, table, { ...parts, chart });
  }
  const notesBelow = panel.notes === "below" ? table.notes : [];
  return [
    ...panelViews(panel, table, { ...parts, isShort: panel.fold === "early" }),
    untestedNote(table),
    ...notesBelow.map((text) => element("p", { class: "listed" }, text)),
  ];
}

/**
 * Lists the assumptions that could make the numbers wrong, each with a link to its section of the
 * Setup page.
 */
function warningsView(warnings, link) {
  const wayOut = (list) =>
    link
      ? element("a", { href: `${link({ page: "setup" })}#setup-${list}` }, "Correct it on Setup")
      : "The Setup page shows what to change.";
  const warningView = ({ metrics, text, setupList }) =>
    element(
      "li",
      {},
      element("strong", {}, `${metrics}: `),
      `${text} `,
      setupList && wayOut(setupList),
    );
  return element("ul", { class: "note warnings" }, warnings.map(warningView));
}

function csvHeader(columns, i) {
  const { name, label } = columns[i];
  const metric = columns.findIndex((column) =>
    ["counts", "verdict"].some((part) => name === `${column.name}_${part}`),
  );
  if (metric >= 0) return `${columns[metric].label}, ${label}`;
  return name === "deployment_frequency" ? `${label} (per week)` : null;
}
