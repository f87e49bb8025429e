/**
 * A simulated organisation. Its objects (repositories, pull requests, deployments, Jira issues)
 * keep their state, and each change sends one webhook as GitHub or Jira would.
 *
 * <p>Arguments come in the order who, when, what. Bodies are compact: they have the fields that a
 * reader of delivery metrics needs, with the providers' names, types and nesting.
 */
@NullMarked
package dev.hookline.simulator.organisation;

import org.jspecify.annotations.NullMarked;
