/** The deployment that a command works on: its file, and clients for its servers. */
package dev.hookline.cli.installation;
