// Shows the page that the address names, and keeps it up to date.
import { filters, go, link, parameter } from "./address.js";
import { showAlerts } from "./alerts.js";
import { get, repeated } from "./api.js";
import { showDetails } from "./details.js";
import { element, pageTitle, replace, setText } from "./dom.js";
import { showFilters } from "./filters.js";
import { panelCard } from "./panel.js";
import { pipelineCard, watchPipeline } from "./pipeline.js";

const REFRESH_MS = 15_000;
const RETRY_MS = 2_000;
/** How many cards fill the first screen. The next one must be wide, or the last row would change. */
const FIRST_SCREEN = { delivery: 4 };
const PIPELINE_PANELS = ["audits", "rejected-events"];
const main = document.querySelector("main");
const [content, scope, problem] = ["page", "scope", "problem"].map((id) => document.getElementById(id));

let pages;
/** The address that was asked for last, and the one whose cards are shown, both without details. */
let asked, shown;
/** The answer that each card shows, as JSON. */
const drawn = new WeakMap();

const showPage = repeated(async (isOutdated) => {
  const page = currentPage();
  let failure;
  try {
    const first = page === "alerts" ? get("alerts") : get("choices", { org: parameter("org") });
    const [answer] = await Promise.all([first, showNavigation()]);
    if (!isOutdated()) await (page === "alerts" ? showOutbox(answer) : showCards(page, answer, isOutdated));
  } catch (error) {
    failure = error;
  }
  if (isOutdated()) return null;
  if (failure && shown !== asked) showMessage(page);
  setText(problem, !failure ? "" : failure.isFinal ? `Check the filters: ${failure.message}`
    : `${failure.message} The page is not up to date, and keeps trying.`);
  content.classList.remove("outdated");
  main.ariaBusy = false;
  return page === "alerts" || (failure && !failure.isFinal) ? RETRY_MS : REFRESH_MS;
});

function currentPage() {
  return parameter("page") || "delivery";
}

async function loadPages() {
  const loaded = new Map(Object.entries(await get("pages")));
  loaded.set("alerts", []);
  loaded.set("pipeline", PIPELINE_PANELS.map((name) => loaded.get("data").find((panel) => panel.name === name)));
  document.querySelector("nav").replaceChildren(
    ...[...loaded.keys()].map((page) => element("a", { "data-page": page }, pageTitle(page))));
  return loaded;
}

async function showNavigation() {
  pages ??= await loadPages();
  const page = currentPage();
  for (const tab of document.querySelectorAll("nav a")) {
    tab.href = link({ page: tab.dataset.page });
    tab.ariaCurrent = tab.dataset.page === page ? "page" : null;
  }
  document.getElementById("completeness").href = link({ page: "pipeline" });
  document.getElementById("filters").hidden = page === "alerts";
  const title = pages.has(page) ? pageTitle(page) : "No such page";
  setText(document.querySelector("h1"), title);
  document.title = `${title} · Hookline`;
}

function showOutbox(answer) {
  if (shown !== asked) showMessage("alerts");
  shown = asked;
  setText(scope, "all organisations, times in UTC");
  showAlerts(content, answer);
}

async function showCards(page, choices, isOutdated) {
  if (choices.org && !parameter("org")) {
    const address = new URL(location.href);
    address.searchParams.set("org", choices.org);
    history.replaceState(null, "", address);
    asked = link();
    showNavigation();
  }
  setTimeout(() => showFilters(choices)); // while the panels are read
  if (!pages.has(page)) return showMessage(page, "Choose a page above.");
  if (!choices.orgs.includes(choices.org)) {
    return showMessage(page, choices.org ? `No data: no event of the organisation “${choices.org}” has arrived.`
      : "No data yet. Point a webhook at the gateway, or run “hookline demo”.");
  }
  // The first screen comes first. The other cards are read when it is drawn, and added below it.
  const read = (panels) => Promise.all(panels.map(async (panel) =>
    ({ panel, ...await get("panel", { name: panel.name, ...filters() }).catch((error) => ({ error })) })));
  const split = FIRST_SCREEN[page] ?? Infinity;
  const first = await read(pages.get(page).slice(0, split));
  if (isOutdated()) return;
  const answered = first.find((answer) => answer.table);
  if (!answered) throw first[0].error;
  if (shown !== asked) showMessage(page);
  shown = asked;
  setText(scope, answered.filter);
  first.forEach((answer) => showCard(answer.panel, answer));
  content.classList.remove("outdated");
  await new Promise((resolve) => setTimeout(resolve, 20));
  const others = await read(pages.get(page).slice(split));
  if (isOutdated()) return;
  others.forEach((answer) => showCard(answer.panel, answer));
  const failed = [...first, ...others].find((answer) => answer.error);
  if (failed) throw failed.error;
}

function showCard(panel, answer) {
  const old = document.getElementById(`panel-${panel.name}`);
  if (old && (answer.error || drawn.get(old) === JSON.stringify(answer))) return;
  const ignored = [["team", "team", "teams"], ["repo", "repo_id", "repositories"]]
    .filter(([filter, name]) => parameter(filter) && !panel.parameters.includes(name))
    .map(([, , all]) => all);
  const card = panelCard(panel, { table: answer.table, link, note: ignored.length > 0 && `all ${ignored.join(" and ")}` });
  drawn.set(card, JSON.stringify(answer));
  if (old) replace(old, card);
  else content.append(card);
}

/** Removes the panels. The drawing of the pipeline stays: it needs no data. */
function showMessage(page, text) {
  shown = null;
  setText(scope, "");
  content.replaceChildren(...page === "pipeline" ? [pipelineCard] : []);
  if (text) content.append(element("p", { class: "card wide empty" }, text));
}

function showAddress() {
  if (asked !== link()) {
    asked = link();
    main.ariaBusy = true;
    content.classList.add("outdated");
    // The numbers come first, unless they are slow.
    Promise.race([showPage(), new Promise((resolve) => setTimeout(resolve, 1_000))]).then(watchPipeline);
  }
  showDetails();
}

addEventListener("popstate", showAddress);
addEventListener("click", (event) => {
  const target = event.target.closest("a[href^='?']");
  if (target && !event.ctrlKey && !event.metaKey && !event.shiftKey) {
    event.preventDefault();
    go(target.getAttribute("href"));
  }
});
showAddress();
