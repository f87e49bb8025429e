/**
 * Simulates several hosts on one machine with network namespaces, so that faults can partition the
 * network or change a host's clock.
 */
@NullMarked
package dev.hookline.chaos.hosts;

import org.jspecify.annotations.NullMarked;
