/** Clients of GitHub's and Jira's APIs: authentication, pagination, rate limits and retries. */
@NullMarked
package dev.hookline.importer.api;

import org.jspecify.annotations.NullMarked;
