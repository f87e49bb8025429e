/** Sends signed webhooks to the gateway. */
package dev.hookline.clients.gateway;
