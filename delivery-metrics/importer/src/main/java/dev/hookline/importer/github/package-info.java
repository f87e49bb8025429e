/** Builds GitHub's webhooks from its API: one class for each kind of object. */
@NullMarked
package dev.hookline.importer.github;

import org.jspecify.annotations.NullMarked;
