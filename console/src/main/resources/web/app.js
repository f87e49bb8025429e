// Shows the page that the URL selects, and keeps it up to date.
import { sqlLink } from "./sql-editor.js";
import { currentPage, filters, navigate, link, parameter } from "./url.js";
import { alertCards, watchAlerts } from "./alerts.js";
import { get, poller } from "./api.js";
import { element, pageTitle, replace, setText, switchOn, switchedOn } from "./dom.js";
import { latestEventsCard, watchLatestEvents } from "./events.js";
import { showFilters } from "./filters.js";
import { showObjectPage } from "./object-page.js";
import { panelCard } from "./panel.js";
import { pipelineCard, watchPipeline } from "./pipeline.js";
import { plugin } from "./plugin.js";
import { refusalCards } from "./refusals.js";
import "./search.js";
import { sourceCards, watchSources } from "./sources.js";
import { tableSummaryCards, watchTableSummaries } from "./table-summaries.js";

const REFRESH_MS = 15_000;
const RETRY_MS = 2_000;
const LIST_VIEWS = `-- These are the views and tables to query. DESCRIBE v_events explains the columns of one.
SELECT if(database = currentDatabase(), '', database || '.') || name AS view_or_table FROM system.tables
WHERE (database = currentDatabase() AND startsWith(name, 'v_') AND NOT endsWith(name, '_with_payloads'))
    OR (database IN (currentDatabase() || '_own', currentDatabase() || '_work') AND NOT match(name, '^[._]'))
ORDER BY view_or_table`;
const PIPELINE_CARDS = [
  pipelineCard,
  sourceCards,
  refusalCards,
  latestEventsCard,
  tableSummaryCards,
  alertCards,
];
/** The filters that a page offers only if one of its panels uses them. */
const OPTIONAL_FILTERS = [...plugin.filters, { name: "period", sqlName: "period" }];
const main = document.querySelector("main");
const [content, scope, problem] = ["page", "scope", "problem"].map((id) =>
  document.getElementById(id),
);

let pages;
/** The most recently requested URL, and the URL whose cards are on screen. Both omit the parameter of a plugin's dialog. */
let requestedUrl, shownUrl;
/** The response that each card shows, as JSON. */
const rendered = new WeakMap();
/** For each URL that the user has left, the scroll position and the chosen view of each card. */
const places = new Map();
/** The place to return to, if the browser's history led to the requested URL. */
let formerPlace;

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
  const loaded = new Map(Object.entries(await get("pages")));
  for (const page of plugin.tabs.keys()) loaded.set(page, []);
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
    tab.hidden = plugin.isHidden(tab.dataset.page);
    tab.ariaCurrent = tab.dataset.page === page ? "page" : null;
  }
  document.getElementById("completeness").href = link({ page: "pipeline" });
  main.classList.toggle("unfiltered", plugin.objectPages.has(page));
  if (shownUrl !== requestedUrl) showTitle(isPage(page) ? pageTitle(page) : "No such page");
}

function isPage(page) {
  return pages.has(page) || plugin.objectPages.has(page);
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

/** Loads and shows a page's cards. Returns the delay until the next refresh if that should be sooner than usual. */
async function showCards(page, choices, isOutdated) {
  if (plugin.adaptTo(choices)) {
    shownUrl = null;
    content.replaceChildren();
    showNavigation();
  }
  if (pages.has(page) && plugin.isHidden(page)) {
    setParameter("page", "pipeline");
    return route();
  }
  if (choices.org && !parameter("org")) {
    setParameter("org", choices.org);
    requestedUrl = link();
    showNavigation();
    watchLatestEvents();
    watchTableSummaries();
  }
  setTimeout(() => showFilters(choices, pageFilters())); // while the panels load
  if (!isPage(page)) return showMessage(page, "Choose a page above.");
  if (!choices.orgs.includes(choices.org)) {
    const unknown = `No data: no event of the organisation “${choices.org}” has arrived.`;
    return showMessage(page, choices.org ? unknown : plugin.noDataText);
  }
  // The search also finds the refused deliveries of an organisation that has no event yet.
  if (!choices.hasEvents && page !== "search") return showWithoutEvents(page, choices, isOutdated);
  if (plugin.objectPages.has(page)) return showObject(page, choices.org, isOutdated);
  if (plugin.tabs.has(page)) return showTab(page, choices.org, isOutdated);
  return showPanels(page, isOutdated);
}

async function showWithoutEvents(page, choices, isOutdated) {
  const waiting = `No event of “${choices.org}” has arrived yet. This page fills by itself when one does.`;
  if (shownUrl !== `${requestedUrl} without events`) {
    showMessage(page, !plugin.showFirstStep && waiting);
  }
  shownUrl = `${requestedUrl} without events`;
  await plugin.showFirstStep?.(content, choices, isOutdated);
  return RETRY_MS;
}

async function showObject(page, org, isOutdated) {
  const title = await showObjectPage(page, content, org, isOutdated);
  if (isOutdated()) return;
  if (shownUrl !== requestedUrl && !returnToPlace()) scrollTo(0, 0);
  shownUrl = requestedUrl;
  showTitle(title ?? pageTitle(page));
  setText(scope, `${org}, times in ${parameter("tz") || "UTC"}`);
}

async function showTab(page, org, isOutdated) {
  if (shownUrl !== requestedUrl) showMessage(page);
  const filter = await plugin.tabs.get(page)(content, org, isOutdated);
  if (isOutdated()) return;
  if (shownUrl !== requestedUrl && !returnToPlace()) scrollToAnchor();
  shownUrl = requestedUrl;
  setText(scope, filter);
}

async function showPanels(page, isOutdated) {
  const isNewUrl = shownUrl !== requestedUrl;
  const requests = pages.get(page).map(loadPanel);
  const first = await requests[0];
  const isEarly = plugin.appearsEarly(first.panel) && first.table && !content.hasChildNodes();
  if (isEarly && !isOutdated()) showCard(first);
  const responses = await Promise.all(requests);
  if (isOutdated()) return;
  const loaded = responses.find((response) => response.table);
  if (!loaded) throw first.error;
  if (shownUrl !== requestedUrl) showMessage(page);
  shownUrl = requestedUrl;
  setText(scope, loaded.filter);
  responses.forEach(showCard);
  if (isNewUrl && !returnToPlace()) scrollToAnchor();
  // A card keeps its previous numbers if a refresh fails, so the page must warn that they are stale.
  const failed = responses.find(({ panel, error }) => error && isLoaded(panel));
  if (failed) throw failed.error;
}

/** Fetches a panel's data. Returns the panel with its table and a description of the applied filter, or with an error. */
async function loadPanel(panel) {
  try {
    return { panel, ...(await get("panel", { name: panel.name, ...pageFilters() })) };
  } catch (error) {
    return { panel, error };
  }
}

function currentPlace() {
  const cards = [...content.querySelectorAll(".card[id]")];
  return { top: scrollY, views: new Map(cards.map((card) => [card.id, switchedOn(card)])) };
}

/** Returns whether there was a former place. The browser cannot restore it, because the cards load later. */
function returnToPlace() {
  if (!formerPlace) return false;
  for (const card of content.querySelectorAll(".card[id]")) {
    switchOn(card, formerPlace.views.get(card.id) ?? []);
  }
  scrollTo(0, formerPlace.top);
  return true;
}

function scrollToAnchor() {
  document.getElementById(location.hash.slice(1))?.scrollIntoView();
}

function sleep(ms) {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

/** Returns a note such as "all regions" if a panel cannot apply a selected filter. */
function ignoredFiltersNote(panel) {
  const ignored = plugin.filters.filter(
    ({ name, sqlName }) => pageFilters()[name] && !panel.parameters.includes(sqlName),
  );
  return ignored.length > 0 && `all ${ignored.map(({ plural }) => plural).join(" and ")}`;
}

function isLoaded(panel) {
  return document.querySelector(`#panel-${panel.name}:not(:has(.not-loaded))`) !== null;
}

function showCard(response) {
  // The query's time range ends now, so it differs in each response, even if the numbers do not.
  const { panel, table, error, sql } = response;
  const json = JSON.stringify({ ...response, sql: null, filter: null });
  const old = document.getElementById(`panel-${panel.name}`);
  if (isLoaded(panel) && (error || rendered.get(old) === json)) return;
  const note = ignoredFiltersNote(panel);
  const card = (plugin.panelCard ?? panelCard)(panel, {
    table,
    sql,
    link,
    note,
    error,
    retry: showPage,
  });
  rendered.set(card, json);
  if (old) replace(old, card);
  else content.insertBefore(card, plugin.cardAfter(panel));
}

/** Replaces the panels with a message. The pipeline, refusal and alert cards stay, because they do not need stored events. */
function showMessage(page, text) {
  shownUrl = null;
  setText(scope, "");
  const kept = page === "pipeline" ? plugin.orderCards(PIPELINE_CARDS) : [];
  [...content.children].filter((card) => !kept.includes(card)).forEach((card) => card.remove());
  if (kept.some((card) => !card.isConnected)) content.append(...kept);
  if (text) content.prepend(element("p", { class: "card wide empty" }, text));
}

function route(event) {
  const successor = plugin.movedPages.get(currentPage());
  if (successor) setParameter("page", successor);
  if (requestedUrl !== link()) {
    if (shownUrl === requestedUrl) places.set(shownUrl, currentPlace());
    formerPlace = event?.isTrusted && places.get(link());
    requestedUrl = link();
    main.ariaBusy = true;
    content.classList.add("outdated");
    // Start polling the pipeline after the panels have loaded, or after 1 s.
    Promise.race([showPage(), sleep(1_000)]).then(watchPipeline);
    watchAlerts();
    watchSources();
    watchTableSummaries();
  }
  watchLatestEvents();
}

document.querySelector("header [role=search]").after(sqlLink(LIST_VIEWS, "SQL") ?? "");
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
