// Renders a timeline from the API, as a chart with the waits to scale and as a table of steps.
import { element } from "./dom.js";
import { linked, plain } from "./items.js";

const PARTS = {
  coding: "Coding",
  pickup: "Wait for the first review",
  review: "In review",
  deploy: "Deployment",
};
const percent = (position) => `${position * 100}%`;
const placed = (from, to) => `--from: ${percent(from)}; --length: ${percent(to - from)}`;

/**
 * Returns the card with the chart. A screen reader gets only each lane's name and value, because
 * the times of the bars are in the table of steps.
 */
export function timelineCard({ span, ticks, weekends, lanes, notes }) {
  if (lanes.length === 0) return null;
  const isRunning = lanes.some(({ bars }) => bars.some((bar) => bar.running));
  const hasChanges = lanes.some(({ kind }) => kind === "change");
  const key = (kind, text) => element("span", {}, element("i", { class: kind }), text);
  return element(
    "section",
    { id: "trace-timeline", class: "card wide trace" },
    element(
      "div",
      { class: "title" },
      element("h2", {}, "Timeline"),
      element("p", {}, span),
      element(
        "p",
        { class: "legend", "aria-hidden": "true" },
        hasChanges && Object.entries(PARTS).map(([kind, text]) => key(`bar ${kind}`, text)),
        weekends.length > 0 && key("weekend", "Weekend"),
        isRunning && key("bar running", "Not over yet"),
      ),
    ),
    element(
      "div",
      { class: "timeline" },
      axisView(ticks, weekends),
      element("ol", {}, lanes.map(laneView)),
    ),
    notes.map((note) => element("p", { class: "footnote" }, plain(note, 400))),
  );
}

function axisView(ticks, weekends) {
  // A narrow screen shows every second label, and prefers the labels that name a day.
  const keptParity =
    Math.max(
      0,
      ticks.findIndex(({ text }) => !text.includes(":")),
    ) % 2;
  function tickView({ at, text }, i) {
    const classes = `${edgeClass(at)} ${i % 2 === keptParity ? "" : "minor"}`;
    return element("span", { class: classes, style: placed(at, at) }, text);
  }
  return element(
    "div",
    { class: "axis", "aria-hidden": "true" },
    weekends.map(({ from, to }) => element("i", { class: "weekend", style: placed(from, to) })),
    ticks.map(tickView),
  );
}

/** Returns the CSS class for a label that may not fit before the right edge. */
function edgeClass(position) {
  if (position > 0.94) return "edge";
  return position > 0.86 ? "late" : "";
}

function laneView({ kind, label, value, longest, bars }) {
  return element(
    "li",
    { class: longest && "longest", "data-kind": kind },
    element(
      "span",
      { class: "name" },
      linked(label.text, label.link),
      " ",
      element("small", {}, plain(label.detail)),
    ),
    element(
      "span",
      { class: "amount" },
      " ",
      element("strong", {}, value),
      " ",
      longest && element("small", {}, "longest wait"),
    ),
    element("span", { class: "track", "aria-hidden": "true" }, bars.map(barView)),
  );
}

function barView({ from, to, level, title, running, cutLeft, cutRight }) {
  const classes = ["bar", running && "running", cutLeft && "cut-left", cutRight && "cut-right"];
  return element("i", {
    class: classes.filter(Boolean).join(" "),
    "data-state": level,
    style: placed(from, to),
    title: plain(title),
  });
}

export function stepsCard({ steps }) {
  if (steps.length === 0) return null;
  const head = (text, kind) => element("th", { scope: "col", class: kind }, text);
  return element(
    "section",
    { id: "trace-steps", class: "card trace" },
    element("h2", {}, "Steps"),
    element(
      "table",
      {},
      element(
        "thead",
        {},
        element("tr", {}, head("What happened"), head("When"), head("After", "number")),
      ),
      element("tbody", {}, steps.map(stepView)),
    ),
  );
}

function stepView({ time, gap, label, level }) {
  return element(
    "tr",
    { "data-state": level },
    element(
      "td",
      {},
      linked(label.text, label.link),
      " ",
      element("bdi", { class: "label" }, plain(label.detail)),
    ),
    element("td", {}, time),
    element("td", { class: "number" }, gap),
  );
}
