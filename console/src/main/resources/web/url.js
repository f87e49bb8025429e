// The URL holds all state of the page, so a link can be shared.

const FILTERS = ["org", "team", "repo", "service", "from", "to", "period", "tz"];

export function parameter(name) {
  return new URLSearchParams(location.search).get(name) ?? "";
}

export function parameters(...names) {
  return Object.fromEntries(names.map((name) => [name, parameter(name)]));
}

export function filters() {
  return parameters(...FILTERS);
}

/** Builds a query string such as "?org=acme". Omits empty values. */
export function query(values) {
  return "?" + new URLSearchParams(Object.entries(values).filter(([, value]) => value));
}

/** Builds a link with the current page and filters plus the changes. It closes the details dialog. */
export function link(changes) {
  return query({ page: parameter("page"), ...filters(), ...changes });
}

/** Navigates without reloading the page. */
export function navigate(url) {
  history.pushState(null, "", url);
  dispatchEvent(new PopStateEvent("popstate"));
}
