/** What an organisation says about its deployments, incidents, services, people and teams. */
@NullMarked
package dev.hookline.facts.catalog;

import org.jspecify.annotations.NullMarked;
