/** Senders that follow the Standard Webhooks specification, version 1.0.0. */
package dev.hookline.provider.standardwebhooks;
