/**
 * The objects that events are about: one record for each table. docs/reference/objects.md describes
 * them.
 */
@NullMarked
package dev.hookline.model;

import org.jspecify.annotations.NullMarked;
