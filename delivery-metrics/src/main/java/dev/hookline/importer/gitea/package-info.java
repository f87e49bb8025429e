/** Fetches what the webhooks of Gitea and Forgejo leave out. */
package dev.hookline.importer.gitea;
