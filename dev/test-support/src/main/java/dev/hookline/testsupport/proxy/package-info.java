/** Proxies for tests: a TCP proxy that causes network faults, and an HTTP proxy for ClickHouse. */
@NullMarked
package dev.hookline.testsupport.proxy;

import org.jspecify.annotations.NullMarked;
