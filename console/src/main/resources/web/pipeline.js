// Draws the pipeline diagram, and shows whether all accepted events are counted. Updates change only text, so nothing flickers.
import { currentPage, parameter } from "./url.js";
import { get, poller } from "./api.js";
import { captionViews } from "./panel.js";
import { showRefusals } from "./refusals.js";
import { element, setText, withPlainTimes } from "./dom.js";

const TIMEOUT_MS = 60_000;
const STATES = { up: ["good", "Up"], "not ready": ["bad", "Not ready"], down: ["bad", "Down"] };
const SETTINGS_REJECTED =
  "The gateway rejects its new settings, and keeps the old ones. “hookline status” names the key.";

function part(name, title, purpose) {
  return element(
    "div",
    { class: "part" },
    element("strong", {}, title),
    element("span", { class: "label" }, purpose),
    name && element("span", { class: "state", "data-component": name }, "Unknown"),
  );
}

/** Creates the element that shows one number of the status. In `text`, {} is the placeholder for the value. */
function figureView([name, text]) {
  const [prefix, suffix] = text.split("{}");
  const figure = element("strong", { "data-figure": name }, "–");
  return element("span", {}, prefix, figure, element("span", { "data-plural": suffix }, suffix));
}

function arrow(figures) {
  return element("div", { class: "arrow" }, Object.entries(figures).map(figureView));
}

/** Lets a plugin add a figure to the arrow from ClickHouse to this page. */
export function addFigure(name, text) {
  pipelineCard.querySelector(".last .arrow").append(figureView([name, text]));
}

const verdict = element("h2", { class: "state" }, "Checking the data");
const reason = element("p", { class: "reason" });
const problems = element("p", { class: "problems" });
const [caption, explainButton] = captionViews({
  title: "Pipeline",
  about:
    "The pipeline of all organisations, now. The gateway counts from its last start. " +
    "It accepts some duplicates that only the job recognises and drops. " +
    "The job's count survives a restart. " +
    "ClickHouse has a row for each event that was ever stored. A webhook that never arrived is not seen.",
});

export const pipelineCard = element(
  "section",
  { id: "pipeline", class: "card wide" },
  element("div", { class: "title" }, verdict, element("div", { class: "actions" }, explainButton)),
  reason,
  caption,
  element(
    "div",
    { class: "drawing" },
    part(null, "Providers", "send webhooks"),
    arrow({ accepted_per_second: "{} events/s", refused: "{} refused" }),
    part("gateway", "Gateway", "checks and answers"),
    element(
      "div",
      { class: "branch" },
      arrow({ duplicates: "{} duplicates" }),
      part("redis", "Redis", "spots duplicates"),
    ),
    arrow({ accepted: "{} accepted, with any duplicates" }),
    part("kafka", "Kafka", "keeps each event"),
    arrow({ lag_records: "lag {} events", checkpoint_age_seconds: "checkpoint {} ago" }),
    part("job", "Flink job", "counts each once"),
    element(
      "div",
      { class: "branch job" },
      arrow({ duplicates_in_job: "{} duplicates" }),
      part(null, "Job's state", "spots the other duplicates"),
    ),
    arrow({ rows_per_second: "{} rows/s", rejected: "{} rejected", conflicts: "{} conflicts" }),
    part("clickhouse", "ClickHouse", "has the numbers"),
    element(
      "div",
      { class: "branch last" },
      arrow({ rows: "{} rows in all", newest_event_age_seconds: "newest {} ago" }),
      part(null, "This page", "reads the views"),
    ),
  ),
  problems,
);

function showState(target, level, text) {
  target.dataset.level = level;
  setText(target, text);
}

function show(status, org) {
  const { completeness, staleDataWarnings = [], components = {}, texts = {} } = status;
  const badge = document.getElementById("completeness");
  const title = completeness.until
    ? `${completeness.title}, until ${completeness.until.slice(11, 16)} UTC`
    : completeness.title;
  showState(badge, completeness.level, title);
  badge.title = withPlainTimes(completeness.reason);
  // Each warning about refusals starts with its organisation and source.
  const refused = (status.refusalWarnings ?? []).filter(
    (text) => !org || text.startsWith(`${org}/`),
  );
  if (refused.length > 0 && completeness.level === "good") {
    showState(verdict, "warning", `${title}, but deliveries are refused`);
  } else showState(verdict, completeness.level, title);
  const settings = status.settingsRejected ? [SETTINGS_REJECTED] : [];
  const warnings = [...staleDataWarnings, ...refused, ...settings].join("\n");
  setText(document.getElementById("data-warnings"), withPlainTimes(warnings));
  setText(reason, badge.title);
  for (const state of pipelineCard.querySelectorAll("[data-component]")) {
    showState(state, ...(STATES[components[state.dataset.component]] ?? ["", "Unknown"]));
  }
  for (const figure of pipelineCard.querySelectorAll("[data-figure]")) {
    setText(figure, texts[figure.dataset.figure] ?? "–");
    const { plural } = figure.nextSibling.dataset;
    const isOne = figure.textContent === "1";
    setText(figure.nextSibling, isOne ? plural.replace(/^( \w+)s\b/, "$1") : plural);
  }
  showRefusals(status.refusals);
  setText(problems, [...(status.problems ?? []), ...(status.viewWarnings ?? [])].join("\n"));
}

export const watchPipeline = poller(async (isOutdated) => {
  // The Pipeline page is about all organisations.
  const org = currentPage() === "pipeline" ? "" : parameter("org");
  const status = await get("pipeline", { org }, TIMEOUT_MS).catch((error) => ({
    completeness: { level: "bad", title: "No connection", reason: error.message },
  }));
  if (!isOutdated()) show(status, org);
  return currentPage() === "pipeline" ? 1_500 : 5_000;
});
