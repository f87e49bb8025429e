/** Debian packages in the cache folder. */
package dev.hookline.standalone.servers.debian;
