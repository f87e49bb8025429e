/**
 * Custom sources, which are senders that are described in YAML and need no Java code. Start at
 * {@link dev.hookline.provider.custom.SourceDescription}.
 */
package dev.hookline.provider.custom;
