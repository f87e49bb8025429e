/** Deliberately broken versions of the product, which the checkers must catch. */
@NullMarked
package dev.hookline.chaos.mutants;

import org.jspecify.annotations.NullMarked;
