/** Reads a GitLab group's history, and builds the payloads of its webhooks. */
@NullMarked
package dev.hookline.importer.gitlab;

import org.jspecify.annotations.NullMarked;
