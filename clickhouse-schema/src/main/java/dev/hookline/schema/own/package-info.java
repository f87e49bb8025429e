/** The user's own tables: SQL files that become refreshable materialized views. */
@NullMarked
package dev.hookline.schema.own;

import org.jspecify.annotations.NullMarked;
