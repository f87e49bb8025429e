/** The commands demo and send, and the freshness benchmark. */
package dev.hookline.simulator.command;
