/** Reads a GitHub organisation's history from the API, and converts it to webhook payloads. */
@NullMarked
package dev.hookline.importer.github;

import org.jspecify.annotations.NullMarked;
