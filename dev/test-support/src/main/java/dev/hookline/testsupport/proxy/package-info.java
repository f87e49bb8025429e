/** A TCP proxy that causes network faults. */
package dev.hookline.testsupport.proxy;
