/** Signed webhooks, and the gateway's responses to them. */
@NullMarked
package dev.hookline.clients.gateway;

import org.jspecify.annotations.NullMarked;
