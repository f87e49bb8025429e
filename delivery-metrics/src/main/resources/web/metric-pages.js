// Adds the delivery metrics to the console's page. plugin.js describes each member.
import { alertCards } from "./alerts.js";
import { showDetails } from "./details.js";
import { latestEventsCard } from "./events.js";
import "./metric-panel.js";
import { addFigure, pipelineCard } from "./pipeline.js";
import { plugin } from "./plugin.js";
import { refusalCards, withRefusals } from "./refusals.js";
import { searchBox } from "./search.js";
import { searchCards } from "./search-results.js";
import { showFirstStep, showSetup, showSources } from "./setup.js";
import { sourceCards } from "./sources.js";
import { tableSummaryCards } from "./table-summaries.js";
import { objectCards } from "./trace.js";
import { currentPage, link } from "./url.js";

const SEARCH_HINT = "Service, ticket, delivery id, commit";
const TRACE_PAGES = ["change", "deployment", "incident", "issue"];
/** The pages that are shown even if none of the organisation's sources feeds the delivery metrics. */
const EVENT_PAGES = ["pipeline", "setup"];
/** For such an organisation, the Pipeline page starts with these panels, followed by EVENTS_FIRST. */
const LEADING_PANELS = ["events", "event-types"];
const EVENTS_FIRST = [
  sourceCards,
  latestEventsCard,
  refusalCards,
  tableSummaryCards,
  pipelineCard,
  alertCards,
];
const FILTERS = [
  {
    name: "team",
    sqlName: "team",
    label: "Team",
    plural: "teams",
    choices: "teams",
    before: "range",
  },
  {
    name: "repo",
    sqlName: "repo_id",
    label: "Repository",
    title: "A repository, or the key of a Jira project",
    plural: "repositories",
    choices: "repos",
    before: "period",
  },
  {
    name: "service",
    sqlName: "service",
    label: "Service",
    plural: "services",
    choices: "services",
    before: "team",
  },
];

/** Whether the organisation has sources, and none of them feeds the delivery metrics. */
let eventsOnly = false;

function adaptTo(choices) {
  if (eventsOnly === choices.eventsOnly) return false;
  eventsOnly = choices.eventsOnly;
  searchBox.placeholder = eventsOnly ? "Event or delivery id" : SEARCH_HINT;
  return true;
}

/** Returns the URL for "service:NAME", "team:NAME" or "explain:METRIC:SERIES". */
function objectLink(kind, key) {
  // The search and the other object pages ignore the filters, which may therefore exclude the subject.
  const others = plugin.objectPages.has(currentPage()) && { service: "", team: "", repo: "" };
  const changes = { page: "delivery", ...others, [kind]: key };
  if (kind === "service" || kind === "team") return link(changes);
  if (kind !== "explain") return null;
  const [, explain, series] = /^([^:]*):?(.*)$/s.exec(key);
  return link({ explain, series });
}

Object.assign(plugin, {
  homePage: "delivery",
  objectLink,
  filters: FILTERS,
  adaptTo,
  isHidden: (page) => eventsOnly && !EVENT_PAGES.includes(page),
  orderCards: (cards) => (eventsOnly ? EVENTS_FIRST : cards),
  cardAfter: ({ name }) => (eventsOnly && LEADING_PANELS.includes(name) ? latestEventsCard : null),
  noDataText:
    "No data yet. Run “hookline import git DIR”, “hookline connect github OWNER” or “hookline demo”.",
  showFirstStep,
});
plugin.movedPages.set("people-and-agents", "pull-requests");
plugin.tabs.set("setup", (...args) => (eventsOnly ? showSources : showSetup)(...args));
plugin.objectPages.set("search", { subject: "q", cards: withRefusals(searchCards) });
for (const page of TRACE_PAGES) {
  plugin.objectPages.set(page, { subject: "id", cards: (org) => objectCards(page, org) });
}

searchBox.placeholder = SEARCH_HINT;
searchBox.ariaLabel =
  "Search for a service, a team, a ticket, a pull request, a commit or a delivery";
addFigure("facts_age_seconds", "metrics {} old");
addEventListener("popstate", showDetails);
showDetails();
