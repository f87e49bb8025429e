/** Injects faults into the stack's own processes and proxies, and heals them. */
package dev.hookline.chaos.nemesis;
