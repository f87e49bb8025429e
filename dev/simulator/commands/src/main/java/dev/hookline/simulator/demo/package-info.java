/** The demo: it only starts, sends, kills and reads through public ports. */
@NullMarked
package dev.hookline.simulator.demo;

import org.jspecify.annotations.NullMarked;
