/** Builds Jira's webhooks from its API. */
@NullMarked
package dev.hookline.importer.jira;

import org.jspecify.annotations.NullMarked;
