/** What the erasures and the deletions share outside ClickHouse. */
@NullMarked
package dev.hookline.maintenance;

import org.jspecify.annotations.NullMarked;
