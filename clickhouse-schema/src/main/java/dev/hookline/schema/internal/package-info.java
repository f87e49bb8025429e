/** Loads, templates, runs and records SQL files. */
@NullMarked
package dev.hookline.schema.internal;

import org.jspecify.annotations.NullMarked;
