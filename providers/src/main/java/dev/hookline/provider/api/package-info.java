/** Hookline's own API, to which pipelines and tools report deployments and incidents. */
@NullMarked
package dev.hookline.provider.api;

import org.jspecify.annotations.NullMarked;
