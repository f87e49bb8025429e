/** The gateway's two HTTP servers: one for webhooks, one for health and metrics. */
@NullMarked
package dev.hookline.gateway.http;

import org.jspecify.annotations.NullMarked;
