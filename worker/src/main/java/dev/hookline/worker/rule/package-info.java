/** The task that runs the alert rules, and inserts their messages into the outbox. */
@NullMarked
package dev.hookline.worker.rule;

import org.jspecify.annotations.NullMarked;
