/** Builds Jira's webhooks from its API. */
package dev.hookline.importer.jira;
