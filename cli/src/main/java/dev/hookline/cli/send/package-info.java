/** The {@code send} command, which posts signed test webhooks to the gateway. */
@NullMarked
package dev.hookline.cli.send;

import org.jspecify.annotations.NullMarked;
