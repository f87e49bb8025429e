// Calls the console's API: the routes of ConsoleServer.
import { query } from "./url.js";

/** Fetches JSON. On failure it throws an error with a message for the user, whose `isPermanent` is true if a retry will not help. */
export async function get(path, parameters, timeoutMs) {
  return JSON.parse(await getText(path, parameters, timeoutMs));
}

/** Like get, but does not parse the response. */
export async function getText(path, parameters = {}, timeoutMs = 90_000) {
  // The page's URL may contain credentials, which fetch rejects.
  const url = new URL(`api/${path}${query(parameters)}`, location.origin + location.pathname);
  const response = await fetch(url, { signal: AbortSignal.timeout(timeoutMs) }).catch(() => {
    throw new Error("The console is not responding.");
  });
  if (!response.ok) {
    const message = plainMessage(await response.text());
    throw Object.assign(new Error(message), { isPermanent: response.status < 500 });
  }
  return response.text();
}

/** Turns the text of a ClickHouse exception into a short message for the user. */
function plainMessage(text) {
  if (text.includes("TIMEOUT_EXCEEDED")) {
    return "The query took too long. Choose a shorter time range, or raise clickhouse.queryTimeout.";
  }
  return text.replace(/Code: \d+\. |DB::Exception: | \(version .*/g, "");
}

/**
 * Returns a function that starts or restarts polling a task. Polling stops while the page is hidden.
 * The task returns the next delay in milliseconds, or nothing to stop. It receives a function that tells whether a newer run has started.
 */
export function poller(task) {
  let latestRun = 0;
  let timer;

  async function run() {
    const thisRun = ++latestRun;
    clearTimeout(timer);
    const delay = await task(() => thisRun !== latestRun);
    if (delay && thisRun === latestRun) timer = setTimeout(runWhenVisible, delay);
  }

  function runWhenVisible() {
    if (document.hidden) timer = setTimeout(runWhenVisible, 500);
    else run();
  }

  return run;
}
