/** GitHub's public example payloads. */
package dev.hookline.simulator.examples;
