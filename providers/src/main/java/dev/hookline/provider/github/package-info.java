/**
 * The provider for github.com and GitHub Enterprise Server. It is based on GitHub's "Webhook events
 * and payloads" documentation and its published example payloads.
 */
@NullMarked
package dev.hookline.provider.github;

import org.jspecify.annotations.NullMarked;
