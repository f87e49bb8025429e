/** A receiver of outgoing webhooks, for the demo and the tests. */
package dev.hookline.simulator.receiver;
