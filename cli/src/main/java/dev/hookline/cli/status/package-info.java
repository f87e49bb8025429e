/** Prints the status. */
package dev.hookline.cli.status;
