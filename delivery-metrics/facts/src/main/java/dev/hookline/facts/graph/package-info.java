/** Which commit contains which: the history of a repository, as far as webhooks tell it. */
@NullMarked
package dev.hookline.facts.graph;

import org.jspecify.annotations.NullMarked;
