/**
 * Parses and represents the catalog, in which an organisation defines its deployments, incidents,
 * services, people and teams.
 */
@NullMarked
package dev.hookline.facts.catalog;

import org.jspecify.annotations.NullMarked;
