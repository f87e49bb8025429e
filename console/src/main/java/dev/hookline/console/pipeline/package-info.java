/** The state of the gateway, the job and ClickHouse, and whether the data is complete. */
package dev.hookline.console.pipeline;
