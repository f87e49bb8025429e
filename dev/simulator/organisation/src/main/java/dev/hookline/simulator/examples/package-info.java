/** GitHub's public example payloads. */
@NullMarked
package dev.hookline.simulator.examples;

import org.jspecify.annotations.NullMarked;
