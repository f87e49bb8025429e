/**
 * Finds deployments, assigns them to services, groups them into rollouts, and links them to the
 * changes that they deliver.
 */
@NullMarked
package dev.hookline.facts.deployment;

import org.jspecify.annotations.NullMarked;
