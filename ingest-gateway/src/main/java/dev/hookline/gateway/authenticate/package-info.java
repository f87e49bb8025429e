/** Checks that a delivery comes from a configured source, by its signature or token. */
@NullMarked
package dev.hookline.gateway.authenticate;

import org.jspecify.annotations.NullMarked;
