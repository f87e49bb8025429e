# What counts in the numbers of an organisation. Apply it with: ./hookline catalog apply conf/catalog.yaml
# Each part is optional. docs/guides/catalog.md has the defaults.
organisation: acme

# What counts as a deployment. Without this part: GitHub's deployment statuses.
# A deployment that matches two entries counts twice.
deployments:
  - by: deployment_status
# - by: workflow               # each successful run of a workflow
#   name: Deploy
#   environment: production
# - by: release                # each published release

# Without this part: environments that GitHub marks, and names such as production, prod-eu and live.
production: [production, prod-eu]

# Issues of GitHub or Jira with one of these labels or types are incidents.
incidents:
  labels: [incident, outage]
  types: [Incident]

# Services that share a repository, or whose incidents are in Jira.
services:
  checkout:
    repository: acme/shop
    path: services/checkout/
    project: SHOP

# People with several accounts, each as source:login or source:id.
people:
  Ada Lovelace: [github:ada, jira:5b10ac8d82e05b22cc7d4ef5]

# Members from before the first webhook, or teams that GitHub does not know. People or accounts.
teams:
  payments: [Ada Lovelace, github:bob]

# Coding agents, beside well-known ones such as Copilot and Claude.
agents: [github:acme-agent]

# Bots with an ordinary account, which the provider does not mark.
bots: [github:acme-ci]
