// A text field that searches a list: the pattern "editable combobox with list autocomplete" of WAI-ARIA.
import { element, setText } from "./dom.js";

const MAX_OPTIONS = 500;

const normalized = (text) => text.toLowerCase().replaceAll("_", " ").trim();

/** Returns the names whose label contains every typed word. An exact match comes first. */
function search(names, label, text) {
  const typed = normalized(text);
  const isExact = (name) => `/${normalized(label(name))}`.endsWith(`/${typed}`);
  return names
    .filter((name) => typed.split(" ").every((word) => normalized(label(name)).includes(word)))
    .sort((a, b) => isExact(b) - isExact(a));
}

function statusText(matchCount) {
  if (matchCount === 0) return "No match";
  return matchCount > MAX_OPTIONS ? `${matchCount - MAX_OPTIONS} more: type to search` : "";
}

/**
 * Turns an input into a combobox. The input's placeholder serves as the label of the empty value.
 * names() returns the choices. onChoose(value) is called only with one of these choices, or with "".
 * Returns a function that sets the value.
 */
export function combobox(input, names, onChoose) {
  const list = element("ul", {
    id: `${input.name}-options`,
    role: "listbox",
    "aria-label": input.labels[0].textContent.trim(),
  });
  const status = element("p", { role: "status" });
  const popup = element("div", { class: "popup", hidden: "" }, list, status);
  const label = (name) => name || input.placeholder;
  let chosen = "",
    matches = [],
    active = -1;

  function activate(index) {
    list.children[active]?.removeAttribute("aria-selected");
    active = index;
    const option = list.children[index];
    option?.setAttribute("aria-selected", "true");
    option?.scrollIntoView({ block: "nearest" });
    input.setAttribute("aria-activedescendant", option?.id ?? "");
  }

  function show(text) {
    const all = search(["", ...names()], label, text);
    matches = all.slice(0, MAX_OPTIONS);
    list.replaceChildren(
      ...matches.map((name, i) =>
        element("li", { id: `${list.id}-${i}`, role: "option" }, label(name)),
      ),
    );
    popup.hidden = false;
    input.ariaExpanded = true;
    setText(status, statusText(all.length));
    activate(text || !input.value ? 0 : Math.max(matches.indexOf(chosen), 0));
  }

  function choose(value) {
    popup.hidden = true;
    input.ariaExpanded = false;
    activate(-1);
    input.value = value;
    if (document.activeElement === input) input.select(); // typing starts a new search
    if (value === chosen) return;
    chosen = value;
    onChoose(value);
  }

  /** Sets the value without calling onChoose. */
  function setValue(value) {
    if (value === chosen) return;
    chosen = value;
    choose(value);
  }

  function onKeyDown(event) {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (event.isComposing) return;
    if (step && popup.hidden) show("");
    else if (step) activate((active + step + matches.length) % matches.length);
    else if (event.key === "Escape") choose(chosen);
    else if (event.key !== "Enter") return;
    else if (active in matches) choose(matches[active]);
    event.preventDefault();
  }

  input.parentElement.after(popup);
  input.setAttribute("aria-controls", list.id);
  Object.assign(input, {
    role: "combobox",
    ariaAutoComplete: "list",
    ariaExpanded: false,
    autocomplete: "off",
    spellcheck: false,
  });
  input.addEventListener("input", () => show(input.value));
  input.addEventListener("click", () => {
    if (!popup.hidden) return;
    input.select();
    show("");
  });
  input.addEventListener("blur", () =>
    choose(["", ...names()].includes(input.value) ? input.value : chosen),
  );
  input.addEventListener("keydown", onKeyDown);
  popup.addEventListener("mousedown", (event) => event.preventDefault()); // keeps the focus
  list.addEventListener("click", ({ target }) => {
    if (target !== list) choose(matches[[...list.children].indexOf(target)]);
  });
  return setValue;
}
