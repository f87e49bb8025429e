/** A TCP proxy that causes network faults. */
@NullMarked
package dev.hookline.testsupport.proxy;

import org.jspecify.annotations.NullMarked;
