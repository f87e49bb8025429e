package dev.hookline.simulator.acme;

/**
 * How the simulated company uses GitHub and Jira.
 *
 * @param isVaried whether the company goes beyond the demo's minimal workflow, with draft pull
 *     requests, review comments, all merge methods, reopened pull requests and tickets, builds of
 *     {@code main}, and a staging environment
 * @param botShare the share of tasks that Dependabot does; AI coding agents do the same share of
 *     the remaining tasks
 * @param shareWithoutTicket the probability that a task with a single pull request has no ticket
 */
record Practices(boolean isVaried, int jobsPerBuild, double botShare, double shareWithoutTicket) {

  /** The demo's practices, which cause few webhooks per change so that the demo stays fast. */
  static final Practices DEMO = new Practices(false, 1, 0.04, 0.65);

  /** Returns practices that cause many kinds of webhooks even in a short history. */
  static Practices varied(int jobsPerBuild) {
    return new Practices(true, jobsPerBuild, 0.08, 0.3);
  }
}
