/** The provider for Gitea and Forgejo. It translates their payloads for GitHub's readers. */
package dev.hookline.provider.gitea;
