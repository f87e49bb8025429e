/** Deliveries as a provider would send them: bodies, their times, signatures, and the sending. */
@NullMarked
package dev.hookline.simulator.traffic;

import org.jspecify.annotations.NullMarked;
