/**
 * Reconstructs a repository's history and commit graph from webhooks and imports, to determine
 * which commits contain which.
 */
@NullMarked
package dev.hookline.facts.graph;

import org.jspecify.annotations.NullMarked;
