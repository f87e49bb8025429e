/**
 * Alert rules, which are SQL files whose result rows become messages. The worker runs the rules and
 * sends the messages.
 */
@NullMarked
package dev.hookline.alerts;

import org.jspecify.annotations.NullMarked;
