/** The delivery metrics' part of {@code hookline demo}. */
@NullMarked
package dev.hookline.metrics.demo;

import org.jspecify.annotations.NullMarked;
