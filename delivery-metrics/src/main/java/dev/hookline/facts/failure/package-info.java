/** Determines which rollouts failed, when they recovered, and which are rework. */
@NullMarked
package dev.hookline.facts.failure;

import org.jspecify.annotations.NullMarked;
