/** What gateway, worker and console share: the HTTP server, its probes, and the exit codes. */
@NullMarked
package dev.hookline.server;

import org.jspecify.annotations.NullMarked;
