/**
 * Finds the changes of a repository (merged pull requests and direct commits), and detects
 * promotions, backports and reverts.
 */
@NullMarked
package dev.hookline.facts.change;

import org.jspecify.annotations.NullMarked;
