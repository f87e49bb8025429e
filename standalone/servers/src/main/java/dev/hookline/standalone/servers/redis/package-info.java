/** A Redis server as a process. */
package dev.hookline.standalone.servers.redis;
