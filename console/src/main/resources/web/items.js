// Names, links and lists of objects, such as deliveries.
import { element } from "./dom.js";
import { objectLink, parameter } from "./url.js";

/** Truncates a text and its long words, and strips Unicode bidi controls. */
export function plain(text, maxLength = 200) {
  const characters = [
    ...text.replace(/[\u202a-\u202e\u2066-\u2069]/g, "").replace(/(\S{80})\S+/gu, "$1…"),
  ];
  return characters.slice(0, maxLength).join("") + (characters.length > maxLength ? "…" : "");
}

/** Links a text to an HTTP URL, or to an object such as "event:KEY". Ignores any other target. */
export function linked(text, target) {
  const content = element("bdi", {}, plain(text));
  if (/^https?:\/\//.test(target)) {
    return element("a", { href: target, target: "_blank", class: "external" }, content);
  }
  const href = objectLink(target);
  return href ? element("a", { href }, content) : content;
}

/** Formats an ISO timestamp in the page's time zone, which it names. A length of 19 includes the seconds. */
export function time(iso, length = 16) {
  const format = (timeZone) =>
    `${new Date(iso).toLocaleString("sv", { timeZone }).slice(0, length)} ${timeZone}`; // Swedish has ISO dates
  try {
    return format(parameter("tz") || "UTC");
  } catch {
    return format("UTC"); // the URL has an unknown zone
  }
}

export function statusTag({ text, level }) {
  return element("span", { class: "tag", "data-level": level }, plain(text, 30));
}

function itemView({ name, link, title, status, detail, advice, wait }) {
  const description = element(
    "div",
    {},
    element("span", { class: "name" }, linked(name, link)),
    " ",
    element("bdi", {}, plain(title)),
    detail ? element("p", {}, plain(detail, 400)) : null,
    advice ? element("p", {}, advice) : null,
  );
  return element(
    "li",
    {},
    statusTag(status),
    description,
    wait && element("p", { class: "wait" }, element("strong", {}, wait.value), " ", wait.label),
  );
}

export function itemList(items) {
  return items.length > 0 && element("ul", { class: "items" }, items.map(itemView));
}

export function itemsCard({ title, items, note }) {
  return element(
    "section",
    { class: "card trace" },
    element("h2", {}, title),
    itemList(items),
    note ? element("p", { class: "footnote" }, plain(note, 400)) : null,
  );
}
