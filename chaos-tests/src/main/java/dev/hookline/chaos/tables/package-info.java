/** Reads ClickHouse's tables, and keeps merges from hiding duplicates. */
@NullMarked
package dev.hookline.chaos.tables;

import org.jspecify.annotations.NullMarked;
