/** Records which names a computation looks up. */
@NullMarked
package dev.hookline.facts.lookup;

import org.jspecify.annotations.NullMarked;
