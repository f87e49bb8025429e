// The address holds all state of the page, so a link shows a colleague the same.

const FILTERS = ["org", "team", "repo", "from", "to", "period", "tz"];

export function parameter(name) {
  return new URLSearchParams(location.search).get(name) ?? "";
}

export function parameters(...names) {
  return Object.fromEntries(names.map((name) => [name, parameter(name)]));
}

export function filters() {
  return parameters(...FILTERS);
}

/** Such as "?org=acme". Empty values are left out. */
export function query(values) {
  return "?" + new URLSearchParams(Object.entries(values).filter(([, value]) => value));
}

/** The address of this page with its filters, without open details, and with some changes. */
export function link(changes) {
  return query({ page: parameter("page"), ...filters(), ...changes });
}

/** Shows another address without loading the page again. */
export function go(address) {
  history.pushState(null, "", address);
  dispatchEvent(new PopStateEvent("popstate"));
}
