/** The client of ClickHouse's HTTP interface. */
package dev.hookline.clients.clickhouse;
