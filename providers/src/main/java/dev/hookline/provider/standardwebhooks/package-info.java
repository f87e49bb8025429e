/** Senders that follow the Standard Webhooks specification, version 1.0.0. */
@NullMarked
package dev.hookline.provider.standardwebhooks;

import org.jspecify.annotations.NullMarked;
