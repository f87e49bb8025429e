/** Flux: the events that its notification controller forwards. */
@NullMarked
package dev.hookline.provider.flux;

import org.jspecify.annotations.NullMarked;
