# How `hookline connect`, `import` and `reconcile` reach the providers' APIs.
# To read a value from a file, append _FILE to the name of its variable.
# The worker uses the connections that `hookline connect` has stored instead (docs/connect/providers.md).
org: "${HOOKLINE_ORG:-}"
github:
  # for an Enterprise Server: https://HOST/api/v3
  url: "${HOOKLINE_GITHUB_URL:-}"
  owner: "${HOOKLINE_GITHUB_OWNER:-}"
  # either a token, or the id and private key of a GitHub App
  token: "${HOOKLINE_GITHUB_TOKEN:-}"
  appId: "${HOOKLINE_GITHUB_APP_ID:-}"
  appKey: "${HOOKLINE_GITHUB_APP_KEY:-}"
gitlab:
  # for a self-managed server: https://HOST
  url: "${HOOKLINE_GITLAB_URL:-}"
  group: "${HOOKLINE_GITLAB_GROUP:-}"
  token: "${HOOKLINE_GITLAB_TOKEN:-}"
jira:
  url: "${HOOKLINE_JIRA_URL:-}"
  # only for Jira Cloud: the email address of the token's owner
  user: "${HOOKLINE_JIRA_USER:-}"
  token: "${HOOKLINE_JIRA_TOKEN:-}"
