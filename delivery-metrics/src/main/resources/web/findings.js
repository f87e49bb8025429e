// Renders the Findings panel: each finding's description, its weekly values, and a link to the rows
// behind it.
import { capitalized, element, folded } from "./dom.js";

const DAY = new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "short", timeZone: "UTC" });
const NOT_COMPUTED =
  "Nothing has been tested yet. The worker computes the findings once an hour, and 'hookline findings --refresh' computes them now.";
const NONE =
  "Nothing was found. That does not mean that all is well: the test misses small shifts, and problems older than 26 weeks.";
const NOT_COVERED =
  "was tested for these filters. The test covers each service and each team as a whole.";
const TOO_LITTLE_DATA =
  "could be tested, because there is too little data. A test needs 10 weeks with data, and 12 changes or deployments.";
/**
 * The panel that lists the rows behind each kind of finding. A shift uses its metric's explanation
 * instead.
 */
const LISTS = {
  stall: { panel: "not-yet-live", text: "See what waits" },
  "flaky job": { panel: "jobs", text: "See the jobs" },
  "starved job": { panel: "jobs", text: "See the jobs" },
};
const LEVELS = { worse: "bad", stall: "bad", better: "good" };
const SHIFTED_ROWS = {
  "lead-time": "See the changes",
  "time-to-first-review": "See the pull requests",
};
/** The title of a finding's bar chart, by metric. */
const BARS = {
  "lead-time": "Lead time",
  "time-to-first-review": "Wait for the first review",
  "change-failure-rate": "Change failure rate",
  "deployment-frequency": "Deployments",
  "flaky-jobs": "Flaky failures",
  "queue-time": "Queue time",
};

/**
 * Creates the content of the Findings card. link(changes) returns a URL, and is absent in a report.
 * If there are findings, a sentence on how many metrics were tested is appended to `explanation`.
 */
export function findingViews({ columns, rows }, link, explanation) {
  if (rows.length === 0) return [element("p", { class: "nothing" }, NOT_COMPUTED)];
  const field = (row, part) =>
    Object.fromEntries(columns.map(({ name }, i) => [name, row[i][part]]));
  const items = rows
    .map((row) => field(row, "value"))
    .filter(({ kind }) => kind)
    .map((finding) => findingView(finding, link));
  const { tested_series: tested, small_series: small } = field(rows[0], "value");
  const untested = small > 0 ? TOO_LITTLE_DATA : NOT_COVERED;
  if (items.length === 0 && tested === 0) {
    return [element("p", { class: "nothing" }, `Nothing ${untested}`)];
  }
  const zone = /\(.*/.exec(columns.find(({ name }) => name === "computed_at").label);
  const coverage =
    tested > 0
      ? `${tested} of ${tested + small} metrics had enough data for the test at ${field(rows[0], "text").computed_at} ${zone}.`
      : `Nothing else ${untested}`;
  if (items.length === 0) {
    return [element("p", { class: "nothing" }, NONE), element("p", { class: "legend" }, coverage)];
  }
  explanation.append(coverage);
  return [folded(element("ol", {}, items), true)];
}

function findingView(finding, link) {
  const { kind, subject, subject_kind: subjectKind, is_worse: isWorse, text, detail } = finding;
  const direction = isWorse ? "worse" : "better";
  const state = kind === "shift" ? direction : kind;
  const linkText = LISTS[kind]?.text ?? SHIFTED_ROWS[finding.metric] ?? "See the deployments";
  return element(
    "li",
    { "data-level": LEVELS[state] ?? "warning" },
    element(
      "div",
      { class: "subject" },
      element("h3", {}, subject),
      subjectKind !== "service" && element("span", { class: "label" }, capitalized(subjectKind)),
      element("span", { class: "tag" }, capitalized(state)),
    ),
    element(
      "div",
      { class: "sentences" },
      element("p", {}, withUnbrokenUnits(text)),
      element(
        "p",
        {},
        withUnbrokenUnits(detail),
        " ",
        link && element("a", { href: rowsLink(finding, link) }, linkText),
      ),
      finding.effects.map((line) => element("p", { class: "effect" }, line)),
    ),
    finding.weeks.length > 0 && weeksView(finding),
  );
}

/** Keeps a value such as "4 d 22 h" on one line. */
function withUnbrokenUnits(text) {
  return text.replace(/(?<=\d) (?=%|(d|h|min|s)\b)|(?<=\d [dh]) (?=\d)/g, "\u00a0");
}

/** Returns the URL of the dialog with a finding's rows. The page keeps its filters. */
function rowsLink({ kind, subject, subject_kind: subjectKind, metric, stage, since_day }, link) {
  const rows = LISTS[kind]
    ? { list: LISTS[kind].panel }
    : { explain: metric, series: stage.replace("pickup", "first-review") };
  return link({ ...rows, of: `${subjectKind}:${subject}`, since: since_day });
}

/** Draws a bar for each week. The weeks since the finding began are coloured and shaded. */
function weeksView({
  kind,
  metric,
  weeks,
  weekly_values: values,
  since_day: since,
  value,
  previous_value: previous,
}) {
  const isShift = kind === "shift";
  const sinceWeek = weeks.findLastIndex((week) => week <= since);
  // A stall starts after the bar of the last deployment.
  const first = kind === "stall" ? values.findLastIndex(Boolean) + 1 : Math.max(0, sinceWeek);
  const step = 100 / weeks.length;
  // Cap the scale, so that one extreme week does not make the shift invisible.
  const highest =
    Math.min(Math.max(...values), isShift ? 3 * Math.max(value, previous) : Infinity) || 1;
  const height = (amount) => 1 + 39 * Math.min(1, amount / highest);
  const bars = values.map((amount, i) =>
    amount === null ? "" : `M${(i + 0.1) * step} 40v${-height(amount)}h${0.8 * step}V40z`,
  );
  const day = (date) => DAY.format(new Date(date)).replace("Sept", "Sep");
  const path = (name, d) => element("path", { class: name, d });
  const title = `${BARS[metric]}, by week`;
  return element(
    "div",
    { class: "weeks", role: "img", "aria-label": `${title}, marked since ${day(since)}` },
    element("div", {}, element("span", {}, title)),
    element(
      "svg",
      { viewBox: "0 0 100 40", preserveAspectRatio: "none" },
      path("shade", `M${first * step} 0H100V40H${first * step}z`),
      path("before", bars.slice(0, first).join("")),
      path("since", bars.slice(first).join("")),
    ),
    element(
      "div",
      {},
      element("span", { style: `flex-basis: ${first * step}%` }, first > 5 && day(weeks[0])),
      element("strong", {}, `since ${day(since)}`),
    ),
  );
}
