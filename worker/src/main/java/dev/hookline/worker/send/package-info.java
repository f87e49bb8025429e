/** Where messages go, and when they are tried again. */
package dev.hookline.worker.send;
