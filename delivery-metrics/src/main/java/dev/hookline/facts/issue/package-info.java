/** Computes the facts about issues and their transitions, and links changes to issues. */
@NullMarked
package dev.hookline.facts.issue;

import org.jspecify.annotations.NullMarked;
