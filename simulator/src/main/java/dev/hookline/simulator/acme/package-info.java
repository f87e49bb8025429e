/**
 * Simulates the daily work of a company, using the GitHub and Jira objects of {@link
 * dev.hookline.simulator.organisation}.
 *
 * <p>{@link dev.hookline.simulator.acme.AcmeHistory} generates the demo's webhooks.
 *
 * <p>A later run of the demo recognizes stored webhooks by their delivery ids. A change to this
 * package must therefore keep the order in which the demo's history draws random numbers and
 * generates ids, which {@code AcmeHistoryTest} checks.
 */
@NullMarked
package dev.hookline.simulator.acme;

import org.jspecify.annotations.NullMarked;
