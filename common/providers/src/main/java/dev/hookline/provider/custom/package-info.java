/**
 * Custom sources: senders that the settings describe, so that they need no Java. Start at {@link
 * dev.hookline.provider.custom.SourceDescription}.
 */
package dev.hookline.provider.custom;
