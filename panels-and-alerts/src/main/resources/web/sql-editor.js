// Links to ClickHouse's own SQL editor. The console puts its address into the page if it has one.

import { element } from "./dom.js";

const address = document.querySelector("meta[name=sql-editor]")?.content;
// This comes last, because the editor scrolls to the end. It hides the field once it has several tabs.
const SIGN_IN = `
-- Enter the analyst's password above, or behind the key at the top right, and press Run.
-- In a local stack, it is in the file passwords/analyst of the data directory.`;

/** Creates a link that opens a query in the editor. Returns null without an editor or a query. */
export function sqlLink(sql, text = "Open in SQL") {
  if (!address || !sql) return null;
  const bytes = new TextEncoder().encode(sql.trimEnd() + SIGN_IN);
  const href = `${address}#${btoa(String.fromCharCode(...bytes))}`;
  return element("a", { href, target: "_blank", class: "external sql" }, text);
}
