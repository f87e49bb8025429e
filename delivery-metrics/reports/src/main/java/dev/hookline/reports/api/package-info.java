/** The stable answers that the read API and the MCP server share. */
@NullMarked
package dev.hookline.reports.api;

import org.jspecify.annotations.NullMarked;
