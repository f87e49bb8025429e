/** Builds GitHub's webhooks from its API: one class for each kind of object. */
package dev.hookline.importer.github;
