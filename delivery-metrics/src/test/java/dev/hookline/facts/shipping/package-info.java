/**
 * Simulates the ways in which teams ship, and provides the expected results. Start at {@link
 * dev.hookline.facts.shipping.Way}.
 *
 * <p>The expected results come from a model of git in which a commit knows the changes that its
 * files hold. It uses nothing of the delivery rules, which see only the webhooks.
 */
@NullMarked
package dev.hookline.facts.shipping;

import org.jspecify.annotations.NullMarked;
