/** Reads ClickHouse's tables, and keeps merges from hiding duplicates. */
package dev.hookline.chaos.tables;
