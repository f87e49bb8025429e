// Shows a page about one object, such as an event or the results of a search.
import { element, replace } from "./dom.js";
import { plain } from "./items.js";
import { plugin } from "./plugin.js";

/** The cards that are shown, each with its HTML as it was created. */
const created = new WeakMap();

/** Shows one of plugin.objectPages and returns its title. An unknown key or an invalid query is shown as a message instead of thrown. */
export async function showObjectPage(page, content, org, isOutdated) {
  let title, cards;
  try {
    [title, cards] = await plugin.objectPages.get(page).cards(org);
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
