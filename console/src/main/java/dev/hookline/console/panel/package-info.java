/** Reads panels and their facts, for the web page, the report and the commands. */
package dev.hookline.console.panel;
