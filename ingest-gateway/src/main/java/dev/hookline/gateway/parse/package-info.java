/** Turns the body of an authenticated delivery into Kafka records. */
@NullMarked
package dev.hookline.gateway.parse;

import org.jspecify.annotations.NullMarked;
