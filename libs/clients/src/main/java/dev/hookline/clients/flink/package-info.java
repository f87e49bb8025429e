/** The client of Flink's REST API. */
package dev.hookline.clients.flink;
