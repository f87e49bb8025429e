// Renders the HTML file that `hookline report` writes, from the JSON data embedded in that file.
import { element, pageTitle, withPlainTimes } from "./dom.js";
import { metricPanelCard } from "./metric-panel.js";

const { filter, service, created, staleDataWarnings, pages, tables } = JSON.parse(
  document.getElementById("data").textContent,
);
const main = document.querySelector("main");
document.title = `Hookline report · ${filter}`;
main.append(
  element(
    "p",
    { class: "heading" },
    `Hookline report, written on ${new Date(created).toUTCString()}`,
  ),
  element("p", { class: "data-warnings" }, withPlainTimes(staleDataWarnings.join("\n"))),
);
for (const [page, panels] of Object.entries(pages)) {
  const cards = panels.map((panel) => {
    const note = service && !panel.parameters.includes("service") && "all services";
    return metricPanelCard(panel, { table: tables[panel.name], note });
  });
  main.append(
    element(
      "div",
      { class: "heading" },
      element("h1", {}, pageTitle(page)),
      element("p", {}, filter),
    ),
    element("div", { class: "cards" }, cards),
  );
}
main.ariaBusy = false;
