// A command or query with a button that copies it.
import { element } from "./dom.js";

export function snippet(text, label) {
  return element(
    "div",
    { class: "snippet" },
    element("pre", { tabindex: 0 }, text),
    element("button", { type: "button", "aria-label": `Copy ${label}` }, "Copy"),
  );
}

/** Selects and copies a snippet. Without HTTPS the clipboard API is unavailable, so the text is only selected. */
async function copy(snippetText) {
  getSelection().selectAllChildren(snippetText);
  try {
    await navigator.clipboard.writeText(`${snippetText.textContent}\n`);
    return "Copied";
  } catch {
    return "Selected";
  }
}

addEventListener("click", async ({ target }) => {
  if (!target.matches(".snippet button")) return;
  target.textContent = await copy(target.previousSibling);
  setTimeout(() => (target.textContent = "Copy"), 2_000);
});
