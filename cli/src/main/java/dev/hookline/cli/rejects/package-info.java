/** Reads, replays and drops rejected events. */
package dev.hookline.cli.rejects;
