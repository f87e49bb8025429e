/** Sends signed webhooks to the gateway. */
@NullMarked
package dev.hookline.clients.gateway;

import org.jspecify.annotations.NullMarked;
