/** Injects faults into the stack's own processes and proxies, and heals them. */
@NullMarked
package dev.hookline.chaos.nemesis;

import org.jspecify.annotations.NullMarked;
