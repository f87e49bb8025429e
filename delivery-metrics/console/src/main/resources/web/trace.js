// The pages of a ticket, a change, a deployment, an incident and an event, and the results of a search.
import { get } from "./api.js";
import { element, replace } from "./dom.js";
import { eventCards } from "./events.js";
import { itemsCard, linked, plain, statusTag } from "./items.js";
import { searchCards } from "./search-results.js";
import { APPLY, code, showCommand, snippet } from "./setup.js";
import { stepsCard, timelineCard } from "./timeline.js";
import { link, parameters } from "./url.js";

export const TRACE_PAGES = ["change", "deployment", "event", "incident", "issue", "search"];
const OWN_CARDS = { search: searchCards, event: eventCards };

/** The cards that are shown, each with its HTML as it was created. */
const created = new WeakMap();

/** Shows one of TRACE_PAGES. Returns its title. An unknown key or a wrong query is a message, not an error. */
export async function showTracePage(page, content, org, isOutdated) {
  let title, cards;
  try {
    [title, cards] = await (OWN_CARDS[page]?.(org) ?? objectCards(page, org));
  } catch (error) {
    if (!error.isPermanent) throw error;
    cards = [element("p", { class: "card wide empty" }, plain(error.message))];
  }
  if (isOutdated()) return null;
  cards.forEach((card) => created.set(card, card.cloneNode(true)));
  const shown = [...content.children];
  if (shown.length !== cards.length) content.replaceChildren(...cards);
  else cards.forEach((card, i) => update(shown[i], card));
  return title;
}

function update(shownCard, card) {
  if (!created.get(shownCard)?.isEqualNode(card)) replace(shownCard, card);
}

async function objectCards(page, org) {
  const object = await get(page, { org, ...parameters("id", "tz") });
  const lists = object.sections.map(itemsCard);
  const left = ["change", "issue"].includes(page) ? 0 : 1; // the list of changes needs the wide column
  return [
    plain(object.name),
    [
      summaryCard(object),
      timelineCard(object.timeline),
      element(
        "div",
        { class: "trace-columns" },
        element("div", {}, lists.slice(0, left), stepsCard(object.timeline)),
        element("div", {}, propertiesCard(object.properties), lists.slice(left)),
      ),
      correctionsCard(object.corrections, org),
    ].filter(Boolean),
  ];
}

function summaryCard({ name, title, status, answer, url, entity }) {
  return element(
    "section",
    { id: "trace-summary", class: "card wide trace", "data-state": status.level },
    element(
      "div",
      { class: "title" },
      statusTag(status),
      element("h2", {}, element("bdi", {}, plain(title || name))),
      element(
        "div",
        { class: "actions" },
        entity !== "" && element("a", { href: link({ entity, object: plain(name) }) }, "Events"),
        URL.canParse(url) && linked(new URL(url).host, url),
      ),
    ),
    element("p", { class: "answer" }, plain(answer, 600)),
  );
}

function propertiesCard(properties) {
  if (properties.every(({ values }) => values.length === 0)) return null;
  return element(
    "section",
    { id: "trace-properties", class: "card trace" },
    element("h2", {}, "Details"),
    element("dl", {}, properties.flatMap(propertyViews)),
  );
}

/** The lines that would correct the object. */
function correctionsCard(corrections, org) {
  if (corrections.length === 0) return null;
  return element(
    "section",
    { id: "trace-corrections", class: "card wide trace" },
    element("h2", {}, "Is this wrong?"),
    element(
      "ol",
      {},
      element(
        "li",
        {},
        "Write your catalog to a file with ",
        showCommand(org),
        ". If you have no catalog, start the file with ",
        code(`organisation: ${org}`),
        ".",
      ),
      element(
        "li",
        {},
        "If the file has no line ",
        code("corrections:"),
        ", add it at the end. Copy one of these lines below it, and give your reason.",
      ),
      element(
        "li",
        {},
        "Run ",
        code(APPLY),
        ". In a checkout, the command is ",
        code("./hookline"),
        ".",
      ),
    ),
    corrections.flatMap(correctionViews),
  );
}

function correctionViews({ claim, line }) {
  return [element("p", { class: "claim" }, claim), snippet(line, `the line for: ${claim}`)];
}

function propertyViews({ label, values }) {
  const links = values.flatMap((value, i) => [i > 0 && ", ", linked(value.text, value.link)]);
  return values.length > 0 ? [element("dt", {}, label), element("dd", {}, links)] : [];
}
