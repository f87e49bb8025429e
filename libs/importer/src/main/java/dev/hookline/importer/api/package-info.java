/** Clients of GitHub's and Jira's APIs: access, paging, rate limits and retries. */
package dev.hookline.importer.api;
