/** PostgreSQL as a process. */
package dev.hookline.standalone.servers.postgres;
