/** A TLS server with its own certificate, to test clients. */
package dev.hookline.testsupport.tls;
