/** Sends signed deliveries as a provider would, with retries, and records every attempt. */
@NullMarked
package dev.hookline.standalone.traffic;

import org.jspecify.annotations.NullMarked;
