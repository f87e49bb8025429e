/** Deliberately broken versions of the product, which the checkers must catch. */
package dev.hookline.chaos.mutants;
