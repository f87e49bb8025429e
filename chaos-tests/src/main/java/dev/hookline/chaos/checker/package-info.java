/**
 * Checkers that compare what the senders sent with ClickHouse's tables and with Hookline's status
 * report.
 */
@NullMarked
package dev.hookline.chaos.checker;

import org.jspecify.annotations.NullMarked;
