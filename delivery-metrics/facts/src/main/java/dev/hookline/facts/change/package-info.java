/** What is a change: merged pull requests and direct commits, promotions, backports and reverts. */
@NullMarked
package dev.hookline.facts.change;

import org.jspecify.annotations.NullMarked;
