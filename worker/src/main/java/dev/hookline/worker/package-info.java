/**
 * The dispatcher: it runs the rules, and sends the messages of the outbox. Start at {@code
 * Dispatcher}.
 */
package dev.hookline.worker;
