/** The catalog: an organisation's deployments, incidents, services, people and teams. */
@NullMarked
package dev.hookline.metrics.cli.catalog;

import org.jspecify.annotations.NullMarked;
