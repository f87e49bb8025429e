/** How long a pull request waited for its review, and the parts of a lead time. */
@NullMarked
package dev.hookline.facts.review;

import org.jspecify.annotations.NullMarked;
