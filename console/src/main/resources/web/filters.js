// The filter form. It reflects the URL, and a change navigates to a new URL.
import { changed, filters, navigate } from "./url.js";
import { combobox } from "./combobox.js";
import { element, setText } from "./dom.js";
import { plugin } from "./plugin.js";

const DAY_MS = 86_400_000;
const CUSTOM = "Other days";
const PERIODS = ["", "day", "week", "month", "quarter", "year"];
const form = document.getElementById("filters");
const fields = form.elements;
const daysProblem = document.getElementById("days-problem");
/** The URL of the last date that was entered since the date fields got the focus. */
let typedUrl;
/** The URL from before the user began to edit the focused date field. */
let previousUrl;
/** The choices and filters that the form shows, as JSON. */
let renderedState;
/** The names that the comboboxes suggest. */
let latestChoices = {};

/** For each combobox, the function that sets its value. */
const comboboxSetters = {
  ...Object.fromEntries(plugin.filters.map((filter) => [filter.name, addField(filter)])),
  tz: createCombobox("tz", timeZones),
};
/** The filters that the "More filters" button reveals. */
const MORE = [...form.querySelectorAll("[name=more] ~ div [name]")].map(({ name }) => name);

/** Adds a plugin's filter in front of the field named `before`. `choices` names the list in /api/choices that it suggests. */
function addField({ name, label, title, choices, before }) {
  const input = element("input", { name, placeholder: "All" });
  const field = element("div", {}, element("label", { title }, `${label} `, input));
  fields[before].closest("div").before(field);
  return createCombobox(name, () => latestChoices[choices] ?? []);
}

function createCombobox(name, suggestions) {
  return combobox(fields[name], suggestions, (value) => navigate(changed({ [name]: value })));
}

/** Returns the selectable time zones, with the browser's own first. UTC is not listed, because it is the empty value. */
function timeZones() {
  const ownZone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  const zones = new Set([ownZone, ...Intl.supportedValuesOf("timeZone")]);
  return [...zones].filter((zone) => zone !== "UTC");
}

function addDays(day, days) {
  return new Date(Date.parse(day) + days * DAY_MS).toISOString().slice(0, 10);
}

function today() {
  try {
    return new Date().toLocaleDateString("sv", { timeZone: filters().tz || "UTC" }); // Swedish has ISO dates
  } catch {
    return new Date().toISOString().slice(0, 10); // the API reports the invalid zone
  }
}

function mondayOf(day) {
  return addDays(day, -((new Date(day).getUTCDay() + 6) % 7));
}

/** Returns the date range of the last complete calendar month (count = 1) or quarter (count = 3). */
function lastMonths(count) {
  const [year, month] = today().split("-").map(Number);
  const end = month - 1 - ((month - 1) % count);
  const firstDay = (index) => new Date(Date.UTC(year, index)).toISOString().slice(0, 10);
  return { from: firstDay(end - count), to: firstDay(end) };
}

function ranges() {
  const monday = mondayOf(today());
  return {
    "Last 7 days": { from: "7d", to: "" },
    "Last full week": { from: addDays(monday, -7), to: monday },
    "Last 14 days": { from: "14d", to: "" },
    "Last 30 days": { from: "30d", to: "" },
    "Last full month": lastMonths(1),
    "About 3 months": { from: "", to: "" }, // 90 days, extended to a Monday
    "Last full quarter": lastMonths(3),
    "Last 365 days": { from: "365d", to: "" },
  };
}

/** Parses "2026-03-02" or "7d" into an ISO date. */
function parseDay(text, fallback) {
  if (/^\d{1,4}d$/.test(text)) return addDays(today(), -parseInt(text));
  return /^\d{4}-\d\d-\d\d$/.test(text) && Date.parse(text) ? text : fallback;
}

function setOptions(select, values, selected) {
  select.replaceChildren(
    ...[...new Set([...values, selected])].map((value) => new Option(value || "Automatic", value)),
  );
  select.value = selected;
}

function showField(name, isShown) {
  fields[name].closest("div").hidden = !isShown;
}

function showDays() {
  for (const name of ["from", "to"]) showField(name, fields.range.value === CUSTOM);
}

/** Updates the form if its arguments have changed. `filter` has only the filters that apply to the page. */
export function showFilters(choices, filter) {
  latestChoices = choices;
  for (const [name, setValue] of Object.entries(comboboxSetters)) setValue(filter[name] ?? "");
  const state = JSON.stringify([choices, filter]);
  if (state === renderedState) return;
  renderedState = state;
  const [range] = Object.entries(ranges()).find(
    ([, { from, to }]) => from === filter.from && to === filter.to,
  ) ?? [CUSTOM];
  setOptions(fields.org, choices.orgs, choices.org);
  setOptions(fields.period, PERIODS, filter.period ?? "");
  showField("org", fields.org.length > 1);
  for (const name of [...Object.keys(comboboxSetters), "period"]) showField(name, name in filter);
  const setCount = MORE.filter((name) => filter[name]).length;
  fields.more.textContent = setCount > 0 ? `More filters: ${setCount} set` : "More filters";
  fields.more.classList.toggle("set", setCount > 0);
  if (document.activeElement.type === "date") return; // the user is typing
  setOptions(fields.range, [...Object.keys(ranges()), CUSTOM], range);
  // in the URL, "to" is the day after the last one
  fields.to.value = addDays(parseDay(filter.to, addDays(today(), 1)), -1);
  fields.from.value = parseDay(filter.from, mondayOf(addDays(fields.to.value, -90)));
  showDays();
}

fields.more.addEventListener("click", () => {
  fields.more.ariaExpanded = fields.more.ariaExpanded === "false";
});
// When the user navigates back, the date fields must be updated from the URL.
addEventListener("popstate", (event) => {
  if (event.isTrusted) form.querySelector("[type=date]:focus")?.blur();
  setText(daysProblem, "");
});

/** Returns what is wrong with the date fields, or an empty string. */
function daysError() {
  for (const [name, day] of Object.entries({ first: fields.from, last: fields.to })) {
    if (!day.value) return `The ${name} day does not exist, or is incomplete.`;
    if (!day.validity.valid) return `The ${name} day must be in the years 2000 to 2099.`;
  }
  return fields.from.value > fields.to.value ? "The first day is after the last day." : "";
}

/**
 * Shows the entered days. Each keystroke changes them, so all but the first change replace the
 * history's entry. Typing 31 November passes the 3rd, so an invalid day undoes the earlier keystrokes.
 */
function applyDays() {
  if (daysError() && location.href === previousUrl) return;
  const url = daysError()
    ? previousUrl
    : changed({ from: fields.from.value, to: addDays(fields.to.value, 1) });
  navigate(url, location.href === typedUrl);
  typedUrl = location.href;
}

/** Reports invalid days only once the user is done, because a half-typed date is often invalid. */
function finishDays() {
  typedUrl = null;
  previousUrl = location.href;
  setText(daysProblem, daysError() && `${daysError()} The page shows the previous range.`);
}

form.addEventListener("focusin", () => (previousUrl = location.href));
form.addEventListener("focusout", ({ target, relatedTarget }) => {
  if (target.type === "date" && relatedTarget?.type !== "date") finishDays();
});
form.addEventListener("keydown", ({ target, key }) => {
  if (target.type === "date" && key === "Enter") finishDays();
});
form.addEventListener("change", ({ target: { name, type, value } }) => {
  if (type === "date") {
    applyDays();
  } else if (name === "range") {
    showDays();
    if (value !== CUSTOM) navigate(changed(ranges()[value]));
  } else if (type === "select-one") {
    // Clear these filters when the organisation changes, because their values belong to the previous one.
    const owned = ["source", "type", ...plugin.filters.map((filter) => filter.name)];
    const cleared = name === "org" ? owned.map((filter) => [filter, ""]) : [];
    navigate(changed({ ...Object.fromEntries(cleared), [name]: value }));
  }
});
