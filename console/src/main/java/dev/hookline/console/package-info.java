/** The web page and its read-only API. The page itself is in resources/web. */
package dev.hookline.console;
