/**
 * Jira, Cloud and Data Center, old and new. Fields and their meaning are from Atlassian's
 * "Webhooks" pages for Cloud and Data Center.
 */
@NullMarked
package dev.hookline.provider.jira;

import org.jspecify.annotations.NullMarked;
