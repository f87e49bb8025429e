// The search box of the header, which finds a delivery by its id.
import { get } from "./api.js";
import { element } from "./dom.js";
import { deliveryItem } from "./events.js";
import { itemsCard, plain } from "./items.js";
import { plugin } from "./plugin.js";
import { withRefusals } from "./refusals.js";
import { link, navigate, parameter } from "./url.js";

const HINT = "Search for the whole id of an event or a delivery.";
const form = document.querySelector("[role=search]");
export const searchBox = form.elements.q;

plugin.objectPages.set("search", { subject: "q", cards: withRefusals(deliveryCards) });

async function deliveryCards(org) {
  const q = parameter("q").trim();
  const message = (text) => element("p", { class: "card wide empty" }, plain(text, 600));
  if (!q) return ["Search", [message(HINT)]];
  const { deliveries } = await get("search", { org, q });
  const card =
    deliveries.length > 0
      ? itemsCard({ title: "Deliveries", items: deliveries.map(deliveryItem) })
      : message(`Nothing matches “${q}”. ${HINT}`);
  card.classList.add("wide");
  return [`Search: ${plain(q, 60)}`, [card]];
}

function showQuery() {
  searchBox.value = parameter("q");
}

form.addEventListener("submit", (event) => {
  event.preventDefault();
  navigate(link({ page: "search", q: searchBox.value.trim() }));
});
addEventListener("keydown", (event) => {
  const isTyping = event.target.closest?.("input, select, textarea, dialog");
  if (event.key !== "/" || isTyping || event.ctrlKey || event.metaKey || event.altKey) return;
  event.preventDefault();
  searchBox.focus();
  searchBox.select();
});
addEventListener("popstate", showQuery);
showQuery();
