/** The gateway's HTTP endpoint for webhooks. */
@NullMarked
package dev.hookline.gateway.http;

import org.jspecify.annotations.NullMarked;
