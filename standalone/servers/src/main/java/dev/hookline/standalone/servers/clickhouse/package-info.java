/** ClickHouse for the local stack and for tests. */
package dev.hookline.standalone.servers.clickhouse;
