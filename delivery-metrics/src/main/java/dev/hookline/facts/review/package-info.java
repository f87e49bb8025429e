/** Computes the review times of pull requests and the phases of the lead time. */
@NullMarked
package dev.hookline.facts.review;

import org.jspecify.annotations.NullMarked;
