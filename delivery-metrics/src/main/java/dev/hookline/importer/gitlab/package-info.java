/** Reads a GitLab group's history from the API, and converts it to webhook payloads. */
@NullMarked
package dev.hookline.importer.gitlab;

import org.jspecify.annotations.NullMarked;
