/** The limits on a delivery's time, memory, rate and event times. */
@NullMarked
package dev.hookline.gateway.limit;

import org.jspecify.annotations.NullMarked;
