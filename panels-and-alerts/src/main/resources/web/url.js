// The URL holds all state of the page, so a link can be shared.
import { plugin } from "./plugin.js";

export function parameter(name) {
  return new URLSearchParams(location.search).get(name) ?? "";
}

export function parameters(...names) {
  return Object.fromEntries(names.map((name) => [name, parameter(name)]));
}

export function filters() {
  return parameters("org", ...plugin.filters.map(({ name }) => name), "from", "to", "period", "tz");
}

export function currentPage() {
  return parameter("page") || plugin.homePage;
}

/** Builds a query string such as "?org=acme". Omits empty values. */
export function query(values) {
  return "?" + new URLSearchParams(Object.entries(values).filter(([, value]) => value));
}

/** Builds a link with the current page and filters plus the changes. It drops all other parameters. */
export function link(changes) {
  const page = changes?.page ?? parameter("page");
  const name = page === parameter("page") && plugin.objectPages.get(page)?.subject;
  const subject = name ? parameters(name) : {};
  return query({ page, ...filters(), ...subject, ...changes });
}

/**
 * Returns the URL for a value of a link column, such as "event:KEY", or null if there is no such
 * page.
 */
export function objectLink(value) {
  const [, kind, key] = /^(\w+):(.+)$/s.exec(value) ?? [];
  const subject = plugin.objectPages.get(kind)?.subject;
  return subject ? link({ page: kind, [subject]: key }) : plugin.objectLink(kind, key);
}

/** Builds a link with all current parameters plus the changes, so that one filter resets no other. */
export function changed(changes) {
  return query({ ...Object.fromEntries(new URLSearchParams(location.search)), ...changes });
}

/** Navigates without reloading the page. With `replaces`, it adds no entry to the browser's history. */
export function navigate(url, replaces = false) {
  history[replaces ? "replaceState" : "pushState"](null, "", url);
  dispatchEvent(new PopStateEvent("popstate"));
}
