/** Sends signed deliveries as a provider would, with retries, and records the history. */
@NullMarked
package dev.hookline.simulator.traffic;

import org.jspecify.annotations.NullMarked;
