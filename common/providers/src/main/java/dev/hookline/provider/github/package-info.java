/**
 * GitHub, cloud and Enterprise Server. Fields and their meaning are from GitHub's "Webhook events
 * and payloads" and from its published example bodies.
 */
@NullMarked
package dev.hookline.provider.github;

import org.jspecify.annotations.NullMarked;
