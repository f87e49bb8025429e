/** The responses to a delivery, and the reasons for refusing one. */
@NullMarked
package dev.hookline.gateway.respond;

import org.jspecify.annotations.NullMarked;
