/**
 * Runs Kafka, Redis, PostgreSQL and ClickHouse as local processes, for {@code hookline up} and for
 * tests. Each listens on loopback, keeps its data in one directory and ends with its parent
 * process.
 */
@NullMarked
package dev.hookline.standalone.servers;

import org.jspecify.annotations.NullMarked;
