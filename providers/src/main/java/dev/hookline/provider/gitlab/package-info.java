/** GitLab: project and group webhooks. */
@NullMarked
package dev.hookline.provider.gitlab;

import org.jspecify.annotations.NullMarked;
