# Defines what counts in an organisation's metrics. Apply it with: ./hookline catalog apply conf/catalog.yaml
# Each part is optional. ./hookline catalog show --defaults prints the defaults.
organisation: acme

# Without this part: UTC.
timezone: Europe/Berlin

# When a wait for a review counts as working time. Without this part: Monday to Friday, all day.
working_hours:
  days: [mon, tue, wed, thu, fri]
  from: "09:00"
  to: "17:30"
  teams:                       # optional: what differs for a team
    payments: {days: [sun, mon, tue, wed, thu], timezone: Asia/Jerusalem}

# What counts as a deployment. Without this part: the deployment statuses of GitHub and GitLab.
# In a repository that a rule names, only such rules apply. Reports to the API always count.
deployments:
  - by: deployment_status
  - by: workflow               # each successful run of a workflow
    name: Deliver
    job: to-production         # optional: counts when this job succeeded
    environment: production    # optional: for events that name none
    repository: acme/billing
  - {by: release, repository: acme/app}
  - {by: tag, repository: acme/sdk, pattern: "v*"}
  - {by: merge, repository: acme/docs, branch: main}

# Production environments, in addition to those that the provider marks and to names such as prod-eu. * matches any
# text, and ! excludes.
production: [blue, "!eu-canary", "eu-*"]

# Issues of GitHub or Jira with one of these labels or types are incidents.
incidents:
  labels: [incident, outage]
  types: [Incident]
  external: [vendor]           # titles, labels and components of incidents that no deployment caused
  match: any                   # all: an issue needs a label and a type
  window: 48h                  # the longest time from a rollout to its incident or revert

# Jobs that name an environment on GitHub, and workflows that restore the previous deployment.
deploying_jobs: [helm, "!vacuum"]
rollback_workflows: [Undo]

# Labels, branches and titles of the pull requests that repair production.
hotfixes: [urgent-fix]

# Subject lines of merge commits, which do not count as changes.
merge_subjects: ["Merged in *"]

# Branches that are cut from the line of development.
release_branches: ["stable-*"]

# Resolutions and statuses of work that was not done, and the types and labels of bugs.
issues:
  dropped: [Not Required]
  bugs: [Defect, kind/bug]

# Corrections for single incidents or deployments that the rules got wrong. Their web pages offer the line to copy.
corrections:
  - {incident: SHOP-7, caused_by: none, why: The cloud provider was down}
  - {deployment: "813", service: checkout, counts: false, why: A test of the pipeline}

# Services that have a team, share a repository, are deployed from another one, or have their incidents in Jira.
services:
  checkout:
    repository: acme/shop
    team: payments             # the team that owns it
    paths: [services/checkout/, libs/money/]
    tags: "checkout-v*"        # its tags and releases
    project: SHOP              # its Jira project
  orders:
    repository: acme/orders
    environment: prod-eu       # the only one that counts for it
    deployed_from: {repository: acme/fleet, path: apps/orders/}

# People with several accounts, each as source:login or source:id.
people:
  Ada Lovelace: [github:ada, jira:5b10ac8d82e05b22cc7d4ef5]

# Members from before the first webhook, or teams that GitHub does not know. People or accounts.
teams:
  payments: [Ada Lovelace, github:bob]

# Coding agents, in addition to well-known ones such as Copilot and Claude.
agents: [github:acme-agent]

# Bots with an ordinary account, which the provider does not mark.
bots: [github:acme-ci]
