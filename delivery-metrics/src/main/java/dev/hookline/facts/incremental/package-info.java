/**
 * A small framework for incremental computation, which records what each rule reads and reruns the
 * rule only when that changes.
 */
@NullMarked
package dev.hookline.facts.incremental;

import org.jspecify.annotations.NullMarked;
