/**
 * The provider for Jira Cloud, Data Center and Server. It is based on Atlassian's "Webhooks"
 * documentation for Cloud and Data Center.
 */
@NullMarked
package dev.hookline.provider.jira;

import org.jspecify.annotations.NullMarked;
