// The pages of a ticket, a change, a deployment and an incident.
import { get } from "./api.js";
import { code, element } from "./dom.js";
import { itemsCard, linked, plain, statusTag } from "./items.js";
import { APPLY, showCommand } from "./setup.js";
import { snippet } from "./snippet.js";
import { stepsCard, timelineCard } from "./timeline.js";
import { link, parameters } from "./url.js";

/** Returns the title of an object's page and its cards. */
export async function objectCards(page, org) {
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

/** Returns the card with the catalog lines that would correct the object, or null if there are none. */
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
