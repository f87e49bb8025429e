/** Reads ClickHouse's tables and the status, and keeps merges from hiding duplicates. */
@NullMarked
package dev.hookline.chaos.tables;

import org.jspecify.annotations.NullMarked;
