/** Utilities that the clients and commands share, such as HTTP, errors and exit codes. */
@NullMarked
package dev.hookline.clients;

import org.jspecify.annotations.NullMarked;
