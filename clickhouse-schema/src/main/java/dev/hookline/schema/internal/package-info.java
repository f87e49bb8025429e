/** Runs and records the migrations and the views. */
@NullMarked
package dev.hookline.schema.internal;

import org.jspecify.annotations.NullMarked;
