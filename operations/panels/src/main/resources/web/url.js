// The URL holds all state of the page, so a link can be shared.

const FILTERS = ["org", "team", "repo", "service", "from", "to", "period", "tz"];
/** The pages about one object, and the parameter that selects it. */
const SUBJECTS = new Map([
  ["change", "id"],
  ["deployment", "id"],
  ["event", "id"],
  ["incident", "id"],
  ["issue", "id"],
  ["search", "q"],
]);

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
  const page = changes?.page ?? parameter("page");
  const subject =
    page === parameter("page") && SUBJECTS.has(page) ? parameters(SUBJECTS.get(page)) : {};
  return query({ page, ...filters(), ...subject, ...changes });
}

/** Returns the URL for a value of a link column, such as "change:KEY", "team:NAME" or "explain:METRIC:SERIES". Null if it leads nowhere. */
export function objectLink(value) {
  const [, kind, key] = /^(\w+):(.+)$/s.exec(value) ?? [];
  if (kind === "service" || kind === "team") return link({ page: "delivery", [kind]: key });
  if (kind === "explain") {
    const [, explain, series] = /^([^:]*):?(.*)$/s.exec(key);
    return link({ explain, series });
  }
  return SUBJECTS.has(kind) ? link({ page: kind, [SUBJECTS.get(kind)]: key }) : null;
}

/** Navigates without reloading the page. */
export function navigate(url) {
  history.pushState(null, "", url);
  dispatchEvent(new PopStateEvent("popstate"));
}
