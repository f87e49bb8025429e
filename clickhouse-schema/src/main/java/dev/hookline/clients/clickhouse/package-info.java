/** The client of ClickHouse's HTTP interface, and the SQL files and templates that it runs. */
@NullMarked
package dev.hookline.clients.clickhouse;

import org.jspecify.annotations.NullMarked;
