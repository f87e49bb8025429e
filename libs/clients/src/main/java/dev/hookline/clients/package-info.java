/** What all clients share: errors, exit codes and time. */
package dev.hookline.clients;
