// Creates elements. Every text becomes a text node, so nothing from a payload is ever read as HTML.

const SWITCHED_ON = "[data-toggle]:is([aria-pressed=true], [aria-expanded=true])";

/** Creates an element. Omits attributes and children that are false, null or undefined. */
export function element(tag, attributes = {}, ...children) {
  const isSet = (value) => value !== false && value != null;
  const created = ["svg", "path"].includes(tag)
    ? document.createElementNS("http://www.w3.org/2000/svg", tag)
    : document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (isSet(value)) created.setAttribute(name, value);
  }
  created.append(...children.flat().filter(isSet));
  return created;
}

export const code = (text) => element("code", {}, text);

/**
 * Collapses a long table or list to its first rows, with a button that shows the rest. The numbers
 * in shownRows must match style.css.
 */
export function folded(list, isShort) {
  const [shownRows, maxUnfoldedRows] = isShort ? [4, 5] : [10, 14];
  const count = list.querySelectorAll("tbody tr, li").length;
  if (count <= maxUnfoldedRows) return list;
  const more = `Show ${count - shownRows} more`;
  const button = element(
    "button",
    { class: "more", "data-toggle": list.localName, "aria-expanded": "false" },
    more,
  );
  const view = element("div", { class: isShort ? "folded short" : "folded" }, list, button);
  button.addEventListener("click", () => {
    const isFolded = view.classList.toggle("folded");
    button.ariaExpanded = !isFolded;
    button.textContent = isFolded ? more : "Show fewer";
    if (isFolded) button.scrollIntoView({ block: "nearest" });
  });
  return view;
}

/** Changes a text only if it differs, so that a screen reader does not repeat it. */
export function setText(node, text) {
  if (node.textContent !== text) node.textContent = text;
}

/** Returns the names of an element's toggles that are on, such as the one that unfolds a list. */
export function switchedOn(parent) {
  return [...parent.querySelectorAll(SWITCHED_ON)].map(({ dataset }) => dataset.toggle);
}

export function switchOn(parent, toggles) {
  for (const name of toggles) {
    parent.querySelector(`[data-toggle="${name}"]:not(${SWITCHED_ON})`)?.click();
  }
}

/** Replaces an element by a newer version, and keeps the focus, the selected text, the scroll position and the chosen view. */
export function replace(old, created) {
  const controls = (parent) => [...parent.querySelectorAll("a, button, [tabindex]")];
  const focused = controls(old).indexOf(document.activeElement);
  const { scrollLeft = 0, scrollTop = 0 } = old.querySelector(".scroll") ?? {};
  const selectIn = selectionOf(old);
  old.replaceWith(created);
  switchOn(created, switchedOn(old));
  created.querySelector(".scroll")?.scrollTo(scrollLeft, scrollTop);
  controls(created)[focused]?.focus({ preventScroll: true });
  selectIn(created);
}

/** Returns a function that selects the same text in a newer version of an element, if it is still at its position. */
function selectionOf(old) {
  const selection = getSelection();
  const { anchorNode, anchorOffset, focusNode, focusOffset } = selection;
  const text = old.contains(anchorNode) && old.contains(focusNode) && String(selection);
  return (created) => {
    if (!text) return;
    const twin = (node) =>
      node === old
        ? created
        : twin(node.parentNode).childNodes[[...node.parentNode.childNodes].indexOf(node)];
    try {
      selection.setBaseAndExtent(twin(anchorNode), anchorOffset, twin(focusNode), focusOffset);
    } catch {
      // The newer version has no such position.
    }
    if (String(selection) !== text) selection.removeAllRanges();
  };
}

export function replaceIfChanged(old, created) {
  if (!old.isEqualNode(created)) replace(old, created);
}

export function capitalized(text) {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Returns a column's heading. A name in brackets marks a label that is data, which keeps its case. */
export function heading({ name, label }, text = label) {
  return name?.startsWith("[") ? text : capitalized(text);
}

/**
 * Returns the title of a page from its directory name, such as "Pipeline". A two-letter name is an
 * abbreviation, such as "CI".
 */
export function pageTitle(page) {
  return page.length === 2 ? page.toUpperCase() : capitalized(page.replaceAll("-", " "));
}

/** Formats seconds as the API does, such as "2 d 3 h". */
export function duration(exactSeconds) {
  if (exactSeconds < 60) return `${exactSeconds} s`;
  const step = exactSeconds < 86_400 ? 60 : 3_600;
  const seconds = Math.round(exactSeconds / step) * step;
  const units = [
    [86_400, "d"],
    [3_600, "h"],
    [60, "min"],
  ];
  const i = units.findIndex(([size]) => seconds >= size);
  const rest = i < 2 && Math.floor((seconds % units[i][0]) / units[i + 1][0]);
  return `${Math.floor(seconds / units[i][0])} ${units[i][1]}${rest ? ` ${rest} ${units[i + 1][1]}` : ""}`;
}

/** Replaces each time in ISO 8601 by one such as "2026-03-02 14:05 UTC". */
export function withPlainTimes(text) {
  return text.replace(/(\d{4}-\d\d-\d\d)T(\d\d:\d\d)[\d:.]*Z/g, "$1 $2 UTC");
}
