/**
 * Computes the facts about CI runs and their jobs: attempts, run times, queue times and flakiness.
 */
@NullMarked
package dev.hookline.facts.ci;

import org.jspecify.annotations.NullMarked;
