/** The status of an installation, for the command and the web page. */
package dev.hookline.clients.status;
