// The Setup page, which shows how Hookline interprets the names in the data ("words", such as
// environments and workflows), which metrics have data, and which events arrive.
import { get } from "./api.js";
import { code, element, replaceIfChanged } from "./dom.js";
import { snippet } from "./snippet.js";
import { sourceCards } from "./sources.js";
import { parameters } from "./url.js";

export const APPLY = "hookline catalog apply catalog.yaml";
/** How many doubtful words of a list are initially expanded to show their catalog edits. */
const MAX_OPEN_WORDS = 2;

export const showCommand = (org) => code(`hookline catalog show ${org} > catalog.yaml`);
const state = (level, text) => element("span", { class: "state", "data-level": level }, text);

function card(id, title, about, ...content) {
  return element(
    "section",
    { id, class: "card wide setup" },
    element("div", { class: "title" }, element("h2", {}, title)),
    about && element("p", {}, about),
    ...content,
  );
}

function metricGroupView({ title, advice }) {
  const tag = advice ? state("warning", "No data") : state("good", "Has data");
  return element("li", {}, element("strong", {}, title), tag, element("p", {}, advice));
}

function metricsCard(metrics) {
  return card(
    "setup-metrics",
    "Numbers",
    "Which numbers have ever had data, and what the others lack.",
    element("ul", { class: "metrics" }, metrics.map(metricGroupView)),
  );
}

function catalogCard({ hasCatalog, lists }, org) {
  const doubtful = lists.flatMap(({ words }) => words).filter((word) => word.doubtful).length;
  const file = hasCatalog
    ? [
        "Hookline keeps the catalog in its database. Write it to a file with ",
        showCommand(org),
        ", or open the file that you applied.",
      ]
    : [
        `“${org}” has no catalog yet. Create the file `,
        code("catalog.yaml"),
        " in the directory where you run ",
        code("hookline"),
        ".",
      ];
  const created = card(
    "setup-catalog",
    "Your catalog",
    "The numbers depend on what your words mean. If a meaning below is wrong, correct it in the catalog. Past events are then counted again.",
    element(
      "ol",
      {},
      element("li", {}, file),
      element("li", {}, "Choose “Change” beside a word below, and copy its lines into the file."),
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
    lists.length === 0 && element("p", { class: "empty" }, "This period has no words to classify."),
  );
  if (doubtful > 0) {
    created.firstChild.append(
      state("warning", `${doubtful} ${doubtful === 1 ? "word" : "words"} to check`),
    );
  }
  return created;
}

function correctionsCard(problems) {
  const problemView = ({ correction, problem }) =>
    element("li", {}, element("code", {}, correction), element("p", {}, problem));
  const created = card(
    "setup-corrections",
    "Corrections that are not applied",
    "These entries of your catalog change no number.",
    element("ul", { class: "corrections" }, problems.map(problemView)),
  );
  created.firstChild.append(state("warning", `${problems.length} to check`));
  return created;
}

function editView({ effect, instruction, yaml }, name) {
  return element(
    "div",
    {},
    element("h3", {}, effect),
    element("p", {}, instruction),
    snippet(yaml, `the YAML for ${name}: ${effect}`),
  );
}

/**
 * Returns the list item of a word, with its catalog edits. Each item repeats `firstStep` of the
 * "Your catalog" card, because the link in a warning jumps past that card.
 */
function wordView({ name, countText, meaning, decidedBy, doubtful, edits }, i, firstStep) {
  const decider = decidedBy === "nobody" ? "No rule matches" : `Decided by ${decidedBy}`;
  const cells = [
    element("strong", {}, name),
    element("span", {}, countText),
    element("span", {}, meaning),
    doubtful ? state("warning", decider) : element("span", { class: "label" }, decider),
  ];
  if (edits.length === 0) return element("li", {}, element("div", { class: "word" }, cells));
  return element(
    "li",
    {},
    element(
      "details",
      { open: doubtful && i < MAX_OPEN_WORDS && "", "data-word": `${name}: ${meaning}` },
      element("summary", { class: "word" }, cells, element("span", { class: "toggle" }, "Change")),
      element(
        "div",
        { class: "edits" },
        firstStep(),
        edits.map((edit) => editView(edit, name)),
        element("p", {}, "Then run ", code(APPLY)),
      ),
    ),
  );
}

function wordsCard({ id, title, about, words, omitted }, hasCatalog, org) {
  const firstStep = () =>
    hasCatalog &&
    element(
      "p",
      {},
      "First write your catalog to a file with ",
      showCommand(org),
      ", or open the file that you applied.",
    );
  return card(
    `setup-${id}`,
    title,
    about,
    element(
      "ul",
      { class: "words" },
      words.map((word, i) => wordView(word, i, firstStep)),
    ),
    omitted !== "" && element("p", { class: "listed" }, omitted),
  );
}

function eventKindView({ title, neededFor, events, last, advice }) {
  return element(
    "li",
    {},
    element("strong", {}, title),
    advice ? state("warning", "None yet") : state("good", `${events} received`),
    element("p", {}, advice || `Last at ${last} UTC`),
    element("p", {}, neededFor && `For: ${neededFor}`),
  );
}

function sourceCard({ name, title, note, kinds }) {
  return card(
    `setup-${name}`,
    `Events: ${title}`,
    "All that ever arrived, whatever the time range.",
    note !== "" && element("p", { class: "note" }, note),
    element("ul", { class: "kinds" }, kinds.map(eventKindView)),
  );
}

function stepView({ title, about, command, isConfigured }) {
  const tag = isConfigured && state("warning", "Has a secret, no event yet");
  return element(
    "li",
    {},
    element("div", { class: "title" }, element("h3", {}, title), tag),
    element("p", {}, about),
    snippet(command, `the command for ${title}`),
  );
}

function stepsCard(title, about, steps) {
  return card("setup-steps", title, about, element("ul", { class: "steps" }, steps.map(stepView)));
}

/** Copies which words the user has expanded from the displayed card to its replacement. */
function keepOpenWords(created) {
  const shown = document.getElementById(created.id)?.querySelectorAll("details") ?? [];
  const isOpen = new Map([...shown].map(({ dataset, open }) => [dataset.word, open]));
  for (const details of created.querySelectorAll("details")) {
    details.open = isOpen.get(details.dataset.word) ?? details.open;
  }
}

/** Replaces only the cards that have changed, and keeps the cards of the pipeline and the alerts. */
function showCards(content, cards) {
  cards.forEach(keepOpenWords);
  const old = [...content.querySelectorAll(".setup")];
  if (old.map(({ id }) => id).join() === cards.map(({ id }) => id).join()) {
    cards.forEach((created, i) => replaceIfChanged(old[i], created));
  } else {
    const kept = (selector) => content.querySelectorAll(selector);
    content.replaceChildren(
      sourceCards,
      ...kept("#refusals"),
      ...cards,
      ...kept("#pipeline, #alerts"),
    );
  }
}

/** Shows how an organisation without events gets its first events. */
export async function showFirstStep(content, { org, eventsOnly }, isOutdated) {
  const { steps } = await get("setup", { org });
  if (isOutdated()) return;
  showCards(content, [
    stepsCard(
      `No event of “${org}” has arrived yet`,
      "Run one of these commands. This page then fills by itself.",
      steps.filter((step) => !eventsOnly || !step.feedsMetrics),
    ),
  ]);
}

/** Shows the page for an organisation without delivery metrics, which needs no catalog. */
export async function showSources(content, org, isOutdated) {
  const { sources, steps } = await get("setup", { org });
  if (isOutdated()) return;
  showCards(content, [
    ...sources.map(sourceCard),
    stepsCard(
      "Connect another source",
      "The pages of the delivery metrics appear once you connect a source such as GitHub, GitLab or Jira.",
      steps.filter((step) => !step.feedsMetrics),
    ),
  ]);
  return org;
}

/** Shows the page, and returns a description of the applied filter. */
export async function showSetup(content, org, isOutdated) {
  const [{ metrics, sources, steps }, assumptions] = await Promise.all([
    get("setup", { org }),
    get("assumptions", { ...parameters("from", "to", "tz"), org }),
  ]);
  if (!isOutdated()) {
    const { unappliedCorrections } = assumptions;
    showCards(content, [
      catalogCard(assumptions, org),
      ...(unappliedCorrections.length > 0 ? [correctionsCard(unappliedCorrections)] : []),
      ...assumptions.lists.map((list) => wordsCard(list, assumptions.hasCatalog, org)),
      metricsCard(metrics),
      ...sources.map(sourceCard),
      ...(steps.length > 0 ? [stepsCard("Connect another source", false, steps)] : []),
    ]);
  }
  return assumptions.filter;
}
