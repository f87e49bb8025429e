/** A receiver of outgoing webhooks, for the demo and the tests. */
@NullMarked
package dev.hookline.simulator.receiver;

import org.jspecify.annotations.NullMarked;
