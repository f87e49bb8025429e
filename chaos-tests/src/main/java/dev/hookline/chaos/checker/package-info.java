/** Pure functions that compare the senders' history with ClickHouse's tables and the status. */
@NullMarked
package dev.hookline.chaos.checker;

import org.jspecify.annotations.NullMarked;
