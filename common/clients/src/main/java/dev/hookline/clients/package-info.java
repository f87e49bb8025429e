/** What all clients share: errors, exit codes and time. */
@NullMarked
package dev.hookline.clients;

import org.jspecify.annotations.NullMarked;
