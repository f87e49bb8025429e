/** The client of ClickHouse's HTTP interface. */
@NullMarked
package dev.hookline.clients.clickhouse;

import org.jspecify.annotations.NullMarked;
