// Shows the page that the URL selects, and keeps it up to date.
import { filters, navigate, link, parameter } from "./url.js";
import { alertCards, watchAlerts } from "./alerts.js";
import { get, poller } from "./api.js";
import { showDetails } from "./details.js";
import { element, pageTitle, replace, setText } from "./dom.js";
import { latestEventsCard, watchLatestEvents } from "./events.js";
import { showFilters } from "./filters.js";
import { panelCard } from "./panel.js";
import { pipelineCard, watchPipeline } from "./pipeline.js";
import { refusalCards } from "./refusals.js";
import { showFirstStep, showSetup, showSources } from "./setup.js";
import { ownTableCards, watchOwnTables } from "./table-summaries.js";
import { showTracePage, TRACE_PAGES } from "./trace.js";

const REFRESH_MS = 15_000;
const RETRY_MS = 2_000;
const NO_DATA_YET =
  "No data yet. Run “hookline import git DIR”, “hookline connect github OWNER” or “hookline demo”.";
/** Former pages, and the pages that now have their content. */
const MOVED = new Map([
  ["data", "pipeline"],
  ["alerts", "pipeline"],
  ["system", "pipeline"],
  ["people-and-agents", "pull-requests"],
]);
/** The pages that need no source of delivery metrics. */
const EVENT_PAGES = ["pipeline", "setup"];
/** Without such a source, the page Pipeline starts with these panels. */
const LEADING_PANELS = ["events", "event-types"];
const SCOPE_FILTERS = [
  { name: "team", sqlName: "team", plural: "teams" },
  { name: "repo", sqlName: "repo_id", plural: "repositories" },
  { name: "service", sqlName: "service", plural: "services" },
];
/** The filters that a page has only if one of its panels uses them. */
const OPTIONAL_FILTERS = [...SCOPE_FILTERS, { name: "period", sqlName: "period" }];
const searchBox = document.querySelector("[type=search]");
const SEARCH_HINT = searchBox.placeholder;
const main = document.querySelector("main");
const [content, scope, problem] = ["page", "scope", "problem"].map((id) =>
  document.getElementById(id),
);

let pages;
/** Whether the organisation has sources, and none of them feeds the delivery metrics. */
let eventsOnly = false;
/** The latest requested URL and the URL whose cards are shown, both without the details dialog. */
let requestedUrl, shownUrl;
/** The response that each card shows, as JSON. */
const rendered = new WeakMap();

const showPage = poller(async (isOutdated) => {
  const page = currentPage();
  let failure, delay;
  try {
    const [choices] = await Promise.all([
      get("choices", { org: parameter("org") }),
      showNavigation(),
    ]);
    if (!isOutdated()) delay = await showCards(page, choices, isOutdated);
  } catch (error) {
    failure = error;
  }
  if (isOutdated()) return null;
  if (failure && shownUrl !== requestedUrl) showMessage(page);
  setText(problem, failure ? failureText(failure) : "");
  content.classList.remove("outdated");
  main.ariaBusy = false;
  return failure && !failure.isPermanent ? RETRY_MS : (delay ?? REFRESH_MS);
});

function failureText({ isPermanent, message }) {
  return isPermanent
    ? `Check the filters: ${message}`
    : `${message} The page is not up to date, and will retry.`;
}

function currentPage() {
  return parameter("page") || "delivery";
}

/** Returns the filters that apply to the current page. The others stay in the URL, for the next page. */
function pageFilters() {
  const used = (pages.get(currentPage()) ?? []).flatMap((panel) => panel.parameters);
  const applying = filters();
  for (const { name, sqlName } of OPTIONAL_FILTERS) {
    if (!used.includes(sqlName)) delete applying[name];
  }
  return applying;
}

async function loadPages() {
  const loaded = new Map(Object.entries({ ...(await get("pages")), setup: [] }));
  document
    .querySelector("nav")
    .replaceChildren(
      ...[...loaded.keys()].map((page) => element("a", { "data-page": page }, pageTitle(page))),
    );
  return loaded;
}

async function showNavigation() {
  pages ??= await loadPages();
  const page = currentPage();
  for (const tab of document.querySelectorAll("nav a")) {
    tab.href = link({ page: tab.dataset.page });
    tab.hidden = isHidden(tab.dataset.page);
    tab.ariaCurrent = tab.dataset.page === page ? "page" : null;
  }
  document.getElementById("completeness").href = link({ page: "pipeline" });
  main.classList.toggle("unfiltered", TRACE_PAGES.includes(page));
  if (shownUrl !== requestedUrl) showTitle(isPage(page) ? pageTitle(page) : "No such page");
}

function isPage(page) {
  return pages.has(page) || TRACE_PAGES.includes(page);
}

function isHidden(page) {
  return eventsOnly && pages.has(page) && !EVENT_PAGES.includes(page);
}

/** Hides what does not apply to the organisation's sources. */
function adaptToSources(choices) {
  if (eventsOnly === choices.eventsOnly) return;
  eventsOnly = choices.eventsOnly;
  shownUrl = null;
  content.replaceChildren();
  searchBox.placeholder = eventsOnly ? "Event id" : SEARCH_HINT;
  showNavigation();
}

function showTitle(title) {
  setText(document.querySelector("h1"), title);
  document.title = `${title} · Hookline`;
}

/** Changes a parameter of the URL without a new entry in the browser's history. */
function setParameter(name, value) {
  const url = new URL(location.href);
  url.searchParams.set(name, value);
  history.replaceState(null, "", url);
}

/** Returns the delay of the next call, if it should come sooner than usual. */
async function showCards(page, choices, isOutdated) {
  adaptToSources(choices);
  if (isHidden(page)) {
    setParameter("page", "pipeline");
    return route();
  }
  if (choices.org && !parameter("org")) {
    setParameter("org", choices.org);
    requestedUrl = link();
    showNavigation();
    watchLatestEvents();
    watchOwnTables();
  }
  setTimeout(() => showFilters(choices, pageFilters())); // while the panels load
  if (!isPage(page)) return showMessage(page, "Choose a page above.");
  if (!choices.orgs.includes(choices.org)) {
    const unknown = `No data: no event of the organisation “${choices.org}” has arrived.`;
    return showMessage(page, choices.org ? unknown : NO_DATA_YET);
  }
  if (!choices.hasEvents) return showWithoutEvents(page, choices, isOutdated);
  if (TRACE_PAGES.includes(page)) return showTrace(page, choices.org, isOutdated);
  if (page === "setup") return showSetupPage(choices.org, isOutdated);
  return showPanels(page, isOutdated);
}

async function showWithoutEvents(page, choices, isOutdated) {
  if (shownUrl !== `${requestedUrl} without events`) showMessage(page);
  shownUrl = `${requestedUrl} without events`;
  await showFirstStep(content, choices, isOutdated);
  return RETRY_MS;
}

async function showTrace(page, org, isOutdated) {
  const title = await showTracePage(page, content, org, isOutdated);
  if (isOutdated()) return;
  if (shownUrl !== requestedUrl) scrollTo(0, 0);
  shownUrl = requestedUrl;
  showTitle(title ?? pageTitle(page));
  setText(scope, `${org}, times in ${parameter("tz") || "UTC"}`);
}

async function showSetupPage(org, isOutdated) {
  if (shownUrl !== requestedUrl) showMessage("setup");
  const filter = await (eventsOnly ? showSources : showSetup)(content, org, isOutdated);
  if (isOutdated()) return;
  if (shownUrl !== requestedUrl) scrollToAnchor();
  shownUrl = requestedUrl;
  setText(scope, filter);
}

async function showPanels(page, isOutdated) {
  const isNewUrl = shownUrl !== requestedUrl;
  const requests = pages.get(page).map(loadPanel);
  // On an empty page, the findings do not wait for the slower panels.
  const first = await requests[0];
  const isEarly = first.panel.chart === "findings" && first.table && !content.hasChildNodes();
  if (isEarly && !isOutdated()) showCard(first);
  const responses = await Promise.all(requests);
  if (isOutdated()) return;
  const loaded = responses.find((response) => response.table);
  if (!loaded) throw first.error;
  if (shownUrl !== requestedUrl) showMessage(page);
  shownUrl = requestedUrl;
  setText(scope, loaded.filter);
  responses.forEach(showCard);
  if (isNewUrl) scrollToAnchor();
  // A card keeps its old numbers if a refresh fails. Then the page must say that they are old.
  const failed = responses.find(({ panel, error }) => error && isLoaded(panel));
  if (failed) throw failed.error;
}

/** Returns the panel with its table and its filter in words, or with an error. */
async function loadPanel(panel) {
  try {
    return { panel, ...(await get("panel", { name: panel.name, ...pageFilters() })) };
  } catch (error) {
    return { panel, error };
  }
}

function scrollToAnchor() {
  document.getElementById(location.hash.slice(1))?.scrollIntoView();
}

function sleep(ms) {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

/** Returns a note such as "all teams" if a panel cannot apply a selected filter. */
function ignoredFiltersNote(panel) {
  const ignored = SCOPE_FILTERS.filter(
    ({ name, sqlName }) => pageFilters()[name] && !panel.parameters.includes(sqlName),
  );
  return ignored.length > 0 && `all ${ignored.map(({ plural }) => plural).join(" and ")}`;
}

function isLoaded(panel) {
  return document.querySelector(`#panel-${panel.name}:not(:has(.not-loaded))`) !== null;
}

function showCard(response) {
  const { panel, table, error } = response;
  const old = document.getElementById(`panel-${panel.name}`);
  if (isLoaded(panel) && (error || rendered.get(old) === JSON.stringify(response))) return;
  const note = ignoredFiltersNote(panel);
  const card = panelCard(panel, { table, link, note, error, retry: showPage });
  rendered.set(card, JSON.stringify(response));
  if (old) replace(old, card);
  else if (eventsOnly && LEADING_PANELS.includes(panel.name)) latestEventsCard.before(card);
  else content.append(card);
}

/** Removes the panels. The pipeline, the refusals and the alerts stay: they need no data. */
function showMessage(page, text) {
  shownUrl = null;
  setText(scope, "");
  const cards = eventsOnly
    ? [latestEventsCard, refusalCards, ownTableCards, pipelineCard, alertCards]
    : [pipelineCard, refusalCards, latestEventsCard, ownTableCards, alertCards];
  const kept = page === "pipeline" ? cards : [];
  [...content.children].filter((card) => !kept.includes(card)).forEach((card) => card.remove());
  if (kept.some((card) => !card.isConnected)) content.append(...kept);
  if (text) content.append(element("p", { class: "card wide empty" }, text));
}

function route() {
  if (MOVED.has(currentPage())) setParameter("page", MOVED.get(currentPage()));
  if (requestedUrl !== link()) {
    requestedUrl = link();
    main.ariaBusy = true;
    content.classList.add("outdated");
    // Start polling the pipeline after the panels have loaded, or after 1 s.
    Promise.race([showPage(), sleep(1_000)]).then(watchPipeline);
    watchAlerts();
    watchOwnTables();
  }
  watchLatestEvents();
  showDetails();
}

addEventListener("popstate", route);
addEventListener("click", (event) => {
  const target = event.target.closest("a[href^='?']");
  if (target && !event.ctrlKey && !event.metaKey && !event.shiftKey) {
    event.preventDefault();
    const previousUrl = link();
    navigate(target.getAttribute("href"));
    if (link() !== previousUrl) scrollTo(0, 0);
    else scrollToAnchor();
  }
});
route();
