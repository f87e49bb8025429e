/** Hosts as network namespaces of one machine, with their network and their clocks. */
@NullMarked
package dev.hookline.chaos.hosts;

import org.jspecify.annotations.NullMarked;
