/**
 * A simulated organisation. Its objects (repositories, pull requests, deployments, Jira issues)
 * keep their state, and send webhooks when they change, as GitHub or Jira would.
 *
 * <p>Most methods take the acting user first, then the time, and then the details. The webhook
 * bodies contain only the fields that the delivery metrics need, with the providers' names, types
 * and nesting.
 */
@NullMarked
package dev.hookline.simulator.organisation;

import org.jspecify.annotations.NullMarked;
