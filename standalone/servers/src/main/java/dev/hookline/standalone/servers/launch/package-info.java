/** Shared code of this module. */
package dev.hookline.standalone.servers.launch;
