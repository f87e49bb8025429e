// Reads the console's API: the routes of ConsoleServer.
import { query } from "./address.js";

/** The JSON of an answer. Throws an error with a message for people; isFinal if asking again will not help. */
export async function get(path, parameters = {}, limitMs = 90_000) {
  // without a user and password that the page's address may have: fetch refuses them
  const url = new URL(`api/${path}${query(parameters)}`, location.origin + location.pathname);
  const answer = await fetch(url, { signal: AbortSignal.timeout(limitMs) }).catch(() => {
    throw new Error("The console does not answer.");
  });
  if (!answer.ok) throw Object.assign(new Error(await answer.text()), { isFinal: answer.status < 500 });
  return answer.json();
}

/**
 * Runs a task now and again after each pause, while the page is visible. Each call of the returned function restarts it.
 * The task returns the pause in milliseconds, or nothing to stop. It gets a function that says whether it is outdated.
 */
export function repeated(task) {
  let newest = 0;
  let timer;
  return async function run() {
    const own = ++newest;
    clearTimeout(timer);
    const pause = await task(() => own !== newest);
    const next = () => document.hidden ? (timer = setTimeout(next, 500)) : run();
    if (pause && own === newest) timer = setTimeout(next, pause);
  };
}
