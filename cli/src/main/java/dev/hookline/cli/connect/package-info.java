/** {@code hookline connect}: sets up a provider, and stores its secrets. */
@NullMarked
package dev.hookline.cli.connect;

import org.jspecify.annotations.NullMarked;
