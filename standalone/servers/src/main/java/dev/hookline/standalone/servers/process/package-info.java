/** Child processes that end with this JVM. */
package dev.hookline.standalone.servers.process;
