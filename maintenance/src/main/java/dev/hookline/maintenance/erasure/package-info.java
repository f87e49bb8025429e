/**
 * Replaces a person's logins, names and e-mail addresses by placeholders, and removes the payloads
 * that identify the person. {@link dev.hookline.maintenance.erasure.ErasureService} is the entry
 * point, and docs/operate/personal-data.md has the rules.
 */
@NullMarked
package dev.hookline.maintenance.erasure;

import org.jspecify.annotations.NullMarked;
