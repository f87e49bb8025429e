/** Attempts of CI runs, and their jobs. */
@NullMarked
package dev.hookline.facts.ci;

import org.jspecify.annotations.NullMarked;
