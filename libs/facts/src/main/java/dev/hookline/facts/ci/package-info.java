/** Attempts of CI runs. */
@NullMarked
package dev.hookline.facts.ci;

import org.jspecify.annotations.NullMarked;
