/** The demos. They use only public ports and process signals. */
@NullMarked
package dev.hookline.simulator.demo;

import org.jspecify.annotations.NullMarked;
