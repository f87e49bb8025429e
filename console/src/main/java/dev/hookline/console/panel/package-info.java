/** Queries panels and explanations, for the web page, the report and the commands. */
package dev.hookline.console.panel;
