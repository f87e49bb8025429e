/** Test helpers: an HTTP client, a topic reader, settings and a gateway process. */
package dev.hookline.gateway.testing;
