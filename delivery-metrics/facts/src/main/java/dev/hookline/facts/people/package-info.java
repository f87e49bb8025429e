/** Accounts, the persons behind them, and their teams. */
@NullMarked
package dev.hookline.facts.people;

import org.jspecify.annotations.NullMarked;
