/** The process that runs the background tasks. {@link dev.hookline.worker.Worker} lists them. */
package dev.hookline.worker;
