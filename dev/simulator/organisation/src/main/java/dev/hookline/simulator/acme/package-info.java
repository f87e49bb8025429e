/**
 * The simulated company. It drives the objects of {@link dev.hookline.simulator.organisation}.
 *
 * <p>{@link dev.hookline.simulator.acme.AcmeHistory} gives the company the demo's services and
 * story. {@link dev.hookline.simulator.acme.OrganisationHistory} gives it any size, for tests and
 * benchmarks.
 *
 * <p>A later run of the demo recognizes stored webhooks by their delivery ids. A change to this
 * package must therefore keep the order in which the demo's history draws random numbers and
 * generates ids, which {@code AcmeHistoryTest} checks.
 */
@NullMarked
package dev.hookline.simulator.acme;

import org.jspecify.annotations.NullMarked;
