/** The demos, which drive Hookline from the outside, through its ports and with process signals. */
@NullMarked
package dev.hookline.standalone.demo;

import org.jspecify.annotations.NullMarked;
