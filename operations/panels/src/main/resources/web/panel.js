// Shows one panel as headline numbers, a chart or a table.
import { chartView, stackedRowsView } from "./chart.js";
import { csvButton } from "./csv.js";
import { element, folded } from "./dom.js";
import { findingViews } from "./findings.js";
import { headlineViews, untestedNote } from "./metric.js";
import { noteViews, shownColumns, tableView } from "./table.js";
import { navigate } from "./url.js";

/** The first page is an overview, so its lists start with only a few rows. */
const SHORT_LISTS = ["not-yet-live", "failed-deployments"];

/**
 * Creates a panel's card. Without a table it shows the error, and a button that calls retry().
 * link(details) returns the URL of the explanation. A report has no links.
 */
export function panelCard(panel, { table, link, note, error, retry }) {
  const shown = table && { ...table, rows: rowsWithData(table) };
  const explainLink =
    link && panel.explains && ((details) => link({ explain: panel.explains, ...details }));
  const [caption, explainButton] = captionViews(panel, explainLink);
  const actions = element(
    "div",
    { class: "actions" },
    !["value", "findings"].includes(panel.chart) &&
      shown?.rows.length > 0 &&
      csvButton(shown, panel.title),
    explainButton,
  );
  const card = element(
    "section",
    { id: `panel-${panel.name}`, class: `card ${panel.chart}` },
    element(
      "div",
      { class: "title" },
      element("h2", {}, panel.title),
      note && element("span", { class: "tag" }, note),
      actions,
    ),
    caption,
    table?.warnings?.length > 0 && warningsView(table.warnings, link),
    table && panel.name !== "teams" && noteViews(table),
  );
  card.classList.toggle("wide", isWide(panel, shown));
  if (!shown) {
    card.append(errorView(error, retry));
  } else if (panel.chart === "findings") {
    card.append(...findingViews(shown, link, caption.querySelector(".explanation")));
  } else if (shown.rows.length === 0) {
    card.append(element("p", { class: "none" }, panel.chart === "table" ? "None" : "No data"));
  } else if (panel.chart === "value") {
    card.append(...headlineViews(shown, link));
  } else if (panel.chart === "table") {
    card.append(folded(tableView(shown, panel.title), SHORT_LISTS.includes(panel.name)));
    card.append(untestedNote(shown));
    if (panel.name === "teams") {
      card.append(...shown.notes.map((text) => element("p", { class: "listed" }, text)));
    }
  } else {
    const views =
      panel.chart === "stacked-rows"
        ? [stackedRowsView(panel, shown), tableView(shown, panel.title)]
        : linkedChartAndTable(panel, shown, explainLink);
    card.append(figure(panel, views, actions));
  }
  return card;
}

function errorView({ message }, retry) {
  const button = element("button", {}, "Retry");
  button.addEventListener("click", () => {
    button.textContent = "Retrying…";
    retry();
  });
  return element("div", { class: "empty not-loaded" }, element("p", {}, message), button);
}

/** Returns the caption, which is the first sentence of `about`, and a button that shows the rest. */
export function captionViews({ title, about }, explainLink) {
  const [first, ...others] = about.split(/(?<=\.) /);
  if (others.length === 0 && !explainLink) return [element("p", {}, first)];
  const rest = element(
    "span",
    { class: "explanation", hidden: "" },
    ` ${others.join(" ")} `,
    explainLink && element("a", { href: explainLink() }, "List what is counted"),
  );
  const button = element(
    "button",
    { "data-toggle": "explain", "aria-expanded": "false", "aria-label": `Explain: ${title}` },
    "Explain",
  );
  button.addEventListener("click", () => {
    button.ariaExpanded = rest.hidden;
    rest.hidden = !rest.hidden;
  });
  return [element("p", {}, first, rest), button];
}

/** Lists the assumptions that could make the numbers wrong. Each leads to its place on Setup. */
function warningsView(warnings, link) {
  const wayOut = (list) =>
    link
      ? element("a", { href: `${link({ page: "setup" })}#setup-${list}` }, "Correct it on Setup")
      : "The page Setup shows what to change.";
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

function isWide(panel, table) {
  const hasManyColumns = table?.rows.length > 0 && shownColumns(table).length > 5;
  return hasManyColumns || ["value", "findings", "stacked-rows"].includes(panel.chart);
}

/** Creates a chart and its table. Each point and each cell leads to its explanation, if there is one. */
function linkedChartAndTable(panel, table, explainLink) {
  if (!explainLink) return [chartView(panel, table), tableView(table, panel.title)];
  const { columns, rows } = table;
  function pointLink(row, i) {
    const isOverTime = columns[0].name === "period_start";
    // The API names a percentile as its column does, such as "p90".
    const series = /^p\d+/.exec(columns[i].name)?.[0] ?? columns[i].label;
    return explainLink(isOverTime ? { at: row[0].value, series } : { series: row[0].value });
  }
  const openPoint = (row, i) => navigate(pointLink(rows[row], i));
  const cellLink = (row, i) => i > 0 && element("a", { href: pointLink(row, i) }, row[i].text);
  return [chartView(panel, table, openPoint), tableView(table, panel.title, cellLink)];
}

/** Drops the periods before the first data. A share or a time of 0 is data, a count of 0 is not. */
function rowsWithData({ columns, rows }) {
  if (columns[0].name !== "period_start") return rows;
  const first = rows.findIndex((row) =>
    row.some(
      ({ value }, i) => i > 0 && value !== null && (value !== 0 || columns[i].unit !== "NUMBER"),
    ),
  );
  return first < 0 ? [] : rows.slice(first);
}

/** Adds a button that switches between a chart and its table, which serves keyboards and screen readers. */
function figure(panel, [chart, wholeTable], actions) {
  const table = folded(wholeTable);
  const toggle = element(
    "button",
    { "data-toggle": "table", "aria-pressed": "false", "aria-label": `Table: ${panel.title}` },
    "Table",
  );
  table.hidden = true;
  toggle.addEventListener("click", () => {
    const showsTable = table.hidden;
    toggle.ariaPressed = showsTable;
    chart.hidden = showsTable;
    table.hidden = !showsTable;
  });
  actions.prepend(toggle);
  return element("div", { class: "figure" }, chart, table);
}
