/** GitLab: project and group webhooks. */
package dev.hookline.provider.gitlab;
