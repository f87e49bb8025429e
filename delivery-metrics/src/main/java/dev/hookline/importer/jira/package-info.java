/** Reads the history of Jira issues from the API, and converts it to webhook payloads. */
@NullMarked
package dev.hookline.importer.jira;

import org.jspecify.annotations.NullMarked;
