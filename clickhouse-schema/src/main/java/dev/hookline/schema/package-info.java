/** The ClickHouse schema: the migrations of the tables, the views, and the migrator. */
@NullMarked
package dev.hookline.schema;

import org.jspecify.annotations.NullMarked;
