/** Reads history from a provider's API, and sends the events that are missing as webhooks. */
@NullMarked
package dev.hookline.importer;

import org.jspecify.annotations.NullMarked;
