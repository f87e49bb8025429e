/** Reads the past from a provider's API, and sends the events that are missing as webhooks. */
package dev.hookline.importer;
