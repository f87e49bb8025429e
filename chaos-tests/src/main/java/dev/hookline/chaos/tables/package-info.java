/**
 * Reads ClickHouse's tables and Hookline's status report for the checkers, and keeps merges from
 * hiding duplicates.
 */
@NullMarked
package dev.hookline.chaos.tables;

import org.jspecify.annotations.NullMarked;
