/** Reads, replays and drops rejected events. */
@NullMarked
package dev.hookline.cli.rejects;

import org.jspecify.annotations.NullMarked;
