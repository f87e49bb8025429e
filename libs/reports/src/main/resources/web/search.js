// The search box of the header, and the cards of its results.
import { get } from "./api.js";
import { capitalized, element } from "./dom.js";
import { itemList, itemsCard, linked, plain } from "./items.js";
import { link, navigate, parameter } from "./url.js";

const HINT = "Search for an issue key such as SHOP-12, a pull request such as shop#12 or its URL, a commit, or words of a title.";
const LEVELS = { live: "good", "partly live": "warning", merged: "warning", reverted: "bad", "rolled back": "bad" };
const form = document.querySelector("[role=search]");
const box = form.elements.q;

/** Returns the title of the page and its cards. */
export async function searchCards(org) {
  const q = parameter("q").trim();
  const message = (text) => element("p", { class: "card wide empty" }, plain(text, 600));
  if (!q) return ["Search", [message(HINT)]];
  const { issues, changes, deployments, incidents, truncated, message: reason } = await get("search", { org, q, tz: parameter("tz") });
  // Only the search for its key finds all changes of a ticket.
  const ticket = changes.length > 0 && issues.find(({ key }) => key.toLowerCase() === q.toLowerCase());
  const own = changes.filter((change) => ticket && change.issue_keys.includes(ticket.key));
  const section = (title, items) => items.length > 0 && itemsCard({ title, items });
  const cards = [
    own.length > 0 && issueCard(ticket, own),
    section("Changes", changes.filter((change) => !own.includes(change)).map(changeItem)),
    section("Tickets", issues.filter((issue) => own.length === 0 || issue !== ticket).map((issue) => issueItem(issue, q))),
    section("Deployments", deployments.map(deploymentItem)),
    section("Incidents", incidents.map(incidentItem)),
  ].filter(Boolean);
  cards.forEach((card) => card.classList.add("wide"));
  return [`Search: ${plain(q, 60)}`, cards.length === 0 ? [message(reason ?? `Nothing matches “${q}”. ${HINT}`)] : [
    ...cards,
    ...[reason, truncated && "Only the newest results are listed. Add a word to find others."].filter(Boolean)
      .map((text) => element("p", { class: "trace-note" }, plain(text, 600))),
  ]];
}

/** A revert names the ticket too, but it does not deliver it. Nor does a pull request that was closed. */
function progress(changes) {
  const isRevert = ({ key, title, reverted_by }) => changes.some((other) => other.reverted_by === key) || (reverted_by && /^Revert\b/i.test(title));
  const work = changes.filter((change) => change.state !== "closed" && !isRevert(change));
  if (work.length === 0) return changes.every(({ state }) => state === "closed") ? "Nothing was merged for it." : "It has only a revert that was reverted.";
  const count = (name) => work.filter(({ state }) => state === name).length;
  const [live, partly, all] = [count("live"), count("partly live"), work.length];
  const share = live < all ? `${live || "None"} of its ${all}` : all === 2 ? "Both of its" : `All of its ${all}`;
  const only = { live: "is live", "partly live": "is partly live", reverted: "was reverted", "rolled back": "was rolled back" };
  const answer = all === 1 ? `Its change ${only[work[0].state] ?? "is not live"}.`
    : `${share} changes ${live > 1 ? "are" : "is"} ${partly ? `fully live, and ${partly} partly` : "live"}.`;
  return answer + (all < changes.length ? " Reverts and closed pull requests are not counted." : "");
}

function issueCard({ key, title, status, url }, changes) {
  return element("section", { class: "card trace ticket" },
    element("h2", {}, linked(key, url), ": ", element("bdi", {}, plain(title))),
    element("p", { class: "answer" }, `${progress(changes)} The ticket's status is ${plain(status)}.`),
    itemList(changes.map(changeItem)));
}

function changeItem({ key, name, title, state, summary, longest_wait: wait }) {
  return {
    name, title, link: `change:${key}`, detail: capitalized(summary),
    status: { text: state === "merged" ? "Not live yet" : capitalized(state), level: LEVELS[state] },
    wait: wait && { value: duration(wait.seconds) + (wait.ongoing ? " so far" : ""), label: `longest wait, ${wait.label}` },
  };
}

/** A ticket that was found by its title leads to the search for its key, which lists its changes. */
function issueItem({ key, title, status, url, created_at }, q) {
  const target = key.toLowerCase() === q.toLowerCase() ? url : `issue:${key}`;
  return { name: key, title, link: target, status: { text: capitalized(status) }, detail: `Created ${time(created_at)}` };
}

function deploymentItem({ key, service, environment, sha, state, at, failed }) {
  const level = failed || ["failure", "error"].includes(state) ? "bad" : state === "success" && "good";
  return {
    name: service, title: `to ${environment}`, link: `deployment:${key}`,
    status: { text: failed ? "Failed" : capitalized(state ?? "unknown").replaceAll("_", " "), level },
    detail: time(at) + (sha ? `, commit ${sha.slice(0, 7)}` : ""),
  };
}

function incidentItem({ key, name, title, service, opened_at, resolved_at }) {
  return {
    name: /[0-9a-f]{8}-[0-9a-f]{4}-|[0-9a-f]{16}/i.test(name) ? "Incident" : name, title, link: `incident:${key}`,
    status: resolved_at ? { text: "Resolved" } : { text: "Open", level: "bad" },
    detail: `Opened ${time(opened_at)}${service ? ` in ${service}` : ""}`,
  };
}

function time(iso) {
  const format = (timeZone) => new Date(iso).toLocaleString("sv", { timeZone }).slice(0, 16); // Swedish has ISO dates
  try {
    return format(parameter("tz") || "UTC");
  } catch {
    return `${format("UTC")} UTC`; // the URL has an unknown zone
  }
}

/** Formats seconds as the API does, such as "2 d 3 h". */
function duration(seconds) {
  const units = [[86_400, "d"], [3_600, "h"], [60, "min"], [1, "s"]];
  const i = units.findIndex(([size]) => seconds >= size || size === 1);
  const rest = i < 2 && Math.floor(seconds % units[i][0] / units[i + 1][0]);
  return `${Math.floor(seconds / units[i][0])} ${units[i][1]}${rest ? ` ${rest} ${units[i + 1][1]}` : ""}`;
}

function showQuery() {
  box.value = parameter("q");
}

form.addEventListener("submit", (event) => {
  event.preventDefault();
  navigate(link({ page: "search", q: box.value.trim() }));
});
addEventListener("keydown", (event) => {
  const isTyping = event.target.closest?.("input, select, textarea, dialog");
  if (event.key !== "/" || isTyping || event.ctrlKey || event.metaKey || event.altKey) return;
  event.preventDefault();
  box.focus();
  box.select();
});
addEventListener("popstate", showQuery);
showQuery();
