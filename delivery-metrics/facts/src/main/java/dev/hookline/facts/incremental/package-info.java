/** Incremental computation: a rule runs again only if something that it has read changes. */
@NullMarked
package dev.hookline.facts.incremental;

import org.jspecify.annotations.NullMarked;
