/** The sink's settings: validated when they are built, then immutable. */
@NullMarked
package dev.hookline.sink.clickhouse.internal.settings;

import org.jspecify.annotations.NullMarked;
