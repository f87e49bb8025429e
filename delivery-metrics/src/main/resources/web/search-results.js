// The results of a search: services, teams, tickets, changes, deployments, incidents and deliveries.
import { get } from "./api.js";
import { capitalized, duration, element } from "./dom.js";
import { deliveryItem } from "./events.js";
import { itemList, itemsCard, linked, plain, time } from "./items.js";
import { parameter } from "./url.js";

const HINT =
  "Search for a service, a team, an issue key such as SHOP-12, a pull request such as shop#12 or its URL, a commit, words of a title, or the id of a delivery.";
const TRUNCATED = "Only the newest results are listed. Add a word to find others.";

/** Returns the title of the page and its cards. */
export async function searchCards(org) {
  const q = parameter("q").trim();
  const message = (text) => element("p", { class: "card wide empty" }, plain(text, 600));
  if (!q) return ["Search", [message(HINT)]];
  const result = await get("search", { org, q, tz: parameter("tz") });
  const title = `Search: ${plain(q, 60)}`;
  const cards = resultCards(result);
  if (cards.length === 0) {
    return [title, [message(result.message ?? `Nothing matches “${q}”. ${HINT}`)]];
  }
  cards.forEach((card) => card.classList.add("wide"));
  const guesses = new Set(result.changes.map(({ guess }) => guess && `Why a guess? ${guess}`));
  const notes = [...guesses, result.message, result.truncated && TRUNCATED].filter(Boolean);
  return [
    title,
    [...cards, ...notes.map((text) => element("p", { class: "trace-note" }, plain(text, 600)))],
  ];
}

function resultCards(result) {
  const { progress, subjects, issues, changes, deployments, incidents, deliveries, tags } = result;
  const ticketChanges = changes.filter(({ key }) => progress?.change_keys.includes(key));
  const otherChanges = changes.filter((change) => !ticketChanges.includes(change));
  const otherIssues = issues.filter(({ key }) => key !== progress?.key);
  const section = (title, items) => items.length > 0 && itemsCard({ title, items });
  return [
    section("Services and teams", subjects.map(subjectItem)),
    progress && issueCard(progress, ticketChanges, tags),
    section("Deliveries", deliveries.map(deliveryItem)),
    section("Changes", changeItems(otherChanges, tags)),
    section("Tickets", otherIssues.map(issueItem)),
    section("Deployments", deployments.map(deploymentItem)),
    section("Incidents", incidents.map(incidentItem)),
  ].filter(Boolean);
}

function issueCard({ key, title, summary }, changes, tags) {
  return element(
    "section",
    { class: "card trace ticket" },
    element("h2", {}, linked(key, `issue:${key}`), title && ": ", element("bdi", {}, plain(title))),
    element("p", { class: "answer" }, plain(summary, 600)),
    itemList(changeItems(changes, tags)),
  );
}

/** Returns the list items of changes. `tags` maps each state to the text and level of its label. */
function changeItems(changes, tags) {
  return changes.map(({ key, name, title, state, summary, probably_live, longest_wait: wait }) => ({
    name,
    title,
    link: `change:${key}`,
    detail: capitalized(summary),
    status: probably_live ? { text: "Probably live" } : tags[state],
    wait: wait && waitText(wait),
  }));
}

function waitText({ seconds, working_time: working, ongoing, label }) {
  const note = working && ` (${working})`;
  return {
    value: duration(seconds) + (ongoing ? " so far" : ""),
    label: `longest wait, ${label}${note}`,
  };
}

function subjectItem({ kind, name }) {
  return { name, title: "", link: `${kind}:${name}`, status: { text: capitalized(kind) } };
}

function issueItem({ key, title, status, created_at }) {
  return {
    name: key,
    title,
    link: `issue:${key}`,
    status: { text: capitalized(status) },
    detail: `Created ${time(created_at)}`,
  };
}

function deploymentItem({ key, service, environment, sha, state, at, failed }) {
  const level =
    failed || ["failure", "error"].includes(state) ? "bad" : state === "success" && "good";
  return {
    name: service,
    title: `to ${environment}`,
    link: `deployment:${key}`,
    status: {
      text: failed ? "Failed" : capitalized(state ?? "unknown").replaceAll("_", " "),
      level,
    },
    detail: time(at) + (sha ? `, commit ${sha.slice(0, 7)}` : ""),
  };
}

function incidentItem({ key, name, title, service, opened_at, resolved_at }) {
  return {
    name: /[0-9a-f]{8}-[0-9a-f]{4}-|[0-9a-f]{16}/i.test(name) ? "Incident" : name,
    title,
    link: `incident:${key}`,
    status: resolved_at ? { text: "Resolved" } : { text: "Open", level: "bad" },
    detail: `Opened ${time(opened_at)}${service ? ` in ${service}` : ""}`,
  };
}
