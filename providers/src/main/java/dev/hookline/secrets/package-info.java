/**
 * The webhook secrets, with which the gateway verifies deliveries and the {@code hookline} commands
 * sign the webhooks that they send.
 */
@NullMarked
package dev.hookline.secrets;

import org.jspecify.annotations.NullMarked;
