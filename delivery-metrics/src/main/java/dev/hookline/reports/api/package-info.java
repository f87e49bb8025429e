/** The operations that the read API and the MCP server share, with their stable JSON responses. */
@NullMarked
package dev.hookline.reports.api;

import org.jspecify.annotations.NullMarked;
