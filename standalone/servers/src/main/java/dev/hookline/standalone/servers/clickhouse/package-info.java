/** ClickHouse for the local stack and for tests. */
@NullMarked
package dev.hookline.standalone.servers.clickhouse;

import org.jspecify.annotations.NullMarked;
