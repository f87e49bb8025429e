// Makes elements. Every text becomes a text node, so nothing from a payload is ever read as HTML.

/** An element. Attributes and children that are false, null or undefined are left out. */
export function element(tag, attributes = {}, ...children) {
  const isSet = (value) => value !== false && value != null;
  const made = ["svg", "path"].includes(tag)
    ? document.createElementNS("http://www.w3.org/2000/svg", tag)
    : document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (isSet(value)) made.setAttribute(name, value);
  }
  made.append(...children.flat().filter(isSet));
  return made;
}

/** Changes a text only if it differs, so that a screen reader does not repeat it. */
export function setText(target, text) {
  if (target.textContent !== text) target.textContent = text;
}

/** Replaces an element by a newer version, and keeps the focus, the scroll position and the chosen view. */
export function replace(old, made) {
  const controls = (parent) => [...parent.querySelectorAll("a, button, [tabindex]")];
  const focused = controls(old).indexOf(document.activeElement);
  const { scrollLeft = 0, scrollTop = 0 } = old.querySelector(".scroll") ?? {};
  old.replaceWith(made);
  if (old.querySelector("[aria-pressed=true]")) made.querySelector("[aria-pressed]")?.click();
  made.querySelector(".scroll")?.scrollTo(scrollLeft, scrollTop);
  controls(made)[focused]?.focus({ preventScroll: true });
}

export function capitalized(text) {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** The title of a folder of panels, such as "Pull requests". */
export function pageTitle(page) {
  return page === "ci" ? "CI" : capitalized(page.replaceAll("-", " "));
}
