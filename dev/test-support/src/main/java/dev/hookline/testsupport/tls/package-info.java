/** A TLS server with its own certificate, to test clients. */
@NullMarked
package dev.hookline.testsupport.tls;

import org.jspecify.annotations.NullMarked;
