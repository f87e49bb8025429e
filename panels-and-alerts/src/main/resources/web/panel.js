// Shows one panel as a chart or a table.
import { chartView } from "./chart.js";
import { csvButton } from "./csv.js";
import { element, folded } from "./dom.js";
import { sqlLink } from "./sql-editor.js";
import { noteViews, shownColumns, tableView } from "./table.js";
import { navigate } from "./url.js";

/**
 * Creates a panel's card. Without a table, it shows the error and a button that calls retry(). A
 * plugin may pass explainLink(details), which returns the URL of the rows behind a number,
 * `notices` to replace the table's notes, and `draw` to replace panelViews.
 */
export function panelCard(panel, { table, sql, note, error, retry, explainLink, notices, draw }) {
  const shown = table && { ...table, rows: rowsWithData(table) };
  // A chart's actions are full, so its link to the SQL is behind "Explain".
  const isTable = panel.chart === "table";
  const [caption, explainButton] = captionViews(panel, [
    explainLink && element("a", { href: explainLink() }, "List what is counted"),
    !isTable && sqlLink(sql),
  ]);
  const actions = element("div", { class: "actions" }, isTable && sqlLink(sql), explainButton);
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
    table && (notices ?? noteViews(table)),
    shown
      ? (draw ?? panelViews)(panel, shown, { caption, actions, explainLink })
      : errorView(error, retry),
  );
  card.classList.toggle("wide", shown?.rows.length > 0 && shownColumns(shown).length > 5);
  return card;
}

/** Creates the content of a card, and adds its buttons to `actions`. An optional `chart` replaces ECharts. */
export function panelViews(panel, table, { actions, explainLink, isShort, chart }) {
  if (table.rows.length === 0) {
    return [element("p", { class: "none" }, panel.chart === "table" ? "None" : "No data")];
  }
  actions.prepend(csvButton(table, panel.title));
  if (panel.chart === "table") return [folded(tableView(table, panel.title), isShort)];
  const views = chart
    ? [chart, tableView(table, panel.title)]
    : linkedChartAndTable(panel, table, explainLink);
  return [figure(panel, views, actions)];
}

function errorView({ message }, retry) {
  const button = element("button", {}, "Retry");
  button.addEventListener("click", () => {
    button.textContent = "Retrying…";
    retry();
  });
  return element("div", { class: "empty not-loaded" }, element("p", {}, message), button);
}

/** Returns the caption, which is the first sentence of `about`, and a button that shows the rest and the links. */
export function captionViews({ title, about }, links = []) {
  const [first, ...others] = about.split(/(?<=\.) /);
  if (others.length === 0 && !links.some(Boolean)) return [element("p", {}, first)];
  const rest = element(
    "span",
    { class: "explanation", hidden: "" },
    ` ${others.join(" ")}`,
    links.filter(Boolean).flatMap((link, i) => [i > 0 ? " · " : " ", link]),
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

/**
 * Creates a chart and its table. If the panel has an explanation, each point and each cell links to
 * it.
 */
function linkedChartAndTable(panel, table, explainLink) {
  if (!explainLink) return [chartView(panel, table), tableView(table, panel.title)];
  const { columns, rows } = table;
  function pointLink(row, i) {
    const isOverTime = columns[0].name === "period_start";
    // The API identifies a percentile by the prefix of its column name, such as "p90".
    const series = /^p\d+/.exec(columns[i].name)?.[0] ?? columns[i].label;
    return explainLink(isOverTime ? { at: row[0].value, series } : { series: row[0].value });
  }
  const openPoint = (row, i) => navigate(pointLink(rows[row], i));
  const cellLink = (row, i) => i > 0 && element("a", { href: pointLink(row, i) }, row[i].text);
  return [chartView(panel, table, openPoint), tableView(table, panel.title, cellLink)];
}

/**
 * Drops the leading periods without data. A count of 0 means no data, whereas a share or a duration
 * of 0 is a value.
 */
function rowsWithData({ columns, rows }) {
  if (columns[0].name !== "period_start") return rows;
  const first = rows.findIndex((row) =>
    row.some(
      ({ value }, i) => i > 0 && value !== null && (value !== 0 || columns[i].unit !== "NUMBER"),
    ),
  );
  return first < 0 ? [] : rows.slice(first);
}

/**
 * Wraps a chart and its table, with a button that switches between them. The table makes the data
 * accessible to keyboards and screen readers.
 */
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
