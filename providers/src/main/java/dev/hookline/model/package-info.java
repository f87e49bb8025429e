/**
 * The objects that events are about: one record for each table. docs/read/views.md#objects
 * describes them.
 */
@NullMarked
package dev.hookline.model;

import org.jspecify.annotations.NullMarked;
