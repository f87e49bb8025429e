// The card that shows, for each of the organisation's sources, how many events arrive and which problems they have.
import { card, cell, tableCard } from "./alerts.js";
import { get, poller } from "./api.js";
import { code, element, replaceIfChanged } from "./dom.js";
import { parameter } from "./url.js";

const MIN_REFRESH_MS = 5_000;
/** The delay between refreshes, as a multiple of the last request's duration. Each request scans a day of events. */
const PAUSE_FACTOR = 30;
const TITLE = "Sources";
const ABOUT =
  "Events are counted by when they arrived, whatever their own time. " +
  "A URL has the public address from “hookline connect --url”, or else the gateway's local one. " +
  "Refusals count from the gateway's start.";
const UNKNOWN_ADDRESS = "https://YOUR-GATEWAY";
const COLUMNS = {
  source: null,
  URL: null,
  "last hour": "NUMBER",
  "last 24 h": "NUMBER",
  "newest (UTC)": null,
  refused: "NUMBER",
  conflicts: "NUMBER",
};

export const sourceCards = element("div", { id: "sources", class: "cards" });

const count = (number) => cell(number, number.toLocaleString("en"));
const problemCount = (number) =>
  cell(number, element("span", { "data-level": number > 0 && "warning" }, count(number).view));

function sourceRow({ source, url, lastHour, lastDay, lastReceived, refusals, conflicts }) {
  const wholeUrl = url.startsWith("/") ? UNKNOWN_ADDRESS + url : url;
  return [
    cell(source),
    cell(wholeUrl, code(wholeUrl)),
    count(lastHour),
    count(lastDay),
    { ...cell(lastReceived), text: lastReceived.slice(0, 19).replace("T", " ") || "–" },
    Number.isInteger(refusals) ? problemCount(refusals) : cell("unknown"),
    problemCount(conflicts),
  ];
}

function notes({ source, idWarning, timeWarning, conflicts }) {
  const mayLackEvents = conflicts > 0 && source.startsWith("custom-");
  return [
    idWarning,
    timeWarning,
    mayLackEvents &&
      "different events have the same id, so “id” in the description may not be unique. " +
        "Correct it, connect the source again, and run “hookline rejects replay --reason identity_conflict”",
  ]
    .filter(Boolean)
    .map((text) => element("p", { class: "note" }, `${source}: ${text}.`));
}

function connectHint(org) {
  const [connect, help] = [`SOURCE ${org}`, "--help"].map((end) => code(`hookline connect ${end}`));
  const text = ["To connect another source, run ", connect, ". For the list, run ", help, "."];
  return element("p", { class: "hint" }, text);
}

/** Keeps the card up to date while a page shows it. */
export const watchSources = poller(async (isOutdated) => {
  if (!sourceCards.isConnected || !parameter("org")) return 200;
  const start = performance.now();
  let created;
  try {
    const sources = await get("sources", { org: parameter("org") });
    created = tableCard("wide", TITLE, ABOUT, COLUMNS, sources.map(sourceRow));
    created.append(...sources.flatMap(notes), connectHint(parameter("org")));
  } catch (error) {
    created = card(
      "wide",
      TITLE,
      ABOUT,
      element("p", { class: "none" }, `Unknown. ${error.message}`),
    );
  }
  if (isOutdated()) return null;
  if (sourceCards.firstChild) replaceIfChanged(sourceCards.firstChild, created);
  else sourceCards.append(created);
  return Math.max(MIN_REFRESH_MS, PAUSE_FACTOR * (performance.now() - start));
});
