# The built-in patterns with which Hookline classifies names. Your catalog's entries take precedence.
#
# In a pattern, * is any text and case is ignored. "* prod *" matches each name with the word prod.
# A pattern that starts with ! excludes, and the first pattern that matches decides.
# To turn off the defaults of a list, end your own list with "!*".

# Production environments. Your own entries are checked first, then the provider's flag, then these patterns.
production:
  - "!* plan *"
  - "!* preview *"
  - "!* pre *"
  - "!* non *"
  - "!* pre prod *"
  - "!* pre prd *"
  - "!* pre production *"
  - "!* non prod *"
  - "!* non prd *"
  - "!* non production *"
  - "!* test *"
  - "!* staging *"
  - "* prod *"
  - "* prd *"
  - "* production *"
  - "* live *"
  - "!* dev *"
  - "!* development *"
  - "!* stage *"
  - "!* stg *"
  - "!* testing *"
  - "!* qa *"
  - "!* uat *"
  - "!* sandbox *"
  - "!* review *"
  - "!* preprod *"
  - "!* nonprod *"

# Jobs of GitHub Actions that name an environment. A job that no pattern matches counts,
# unless a matching job of its workflow deploys the same commit there.
deploying_jobs:
  ["!* dry run *", "!* dryrun *", "*deploy*", "* apply *", "* release *", "* publish *", "* rollout *", "* promote *",
   "!* plan *", "!* backup *"]

# Workflows that restore the previous deployment, whatever commit they report.
rollback_workflows:
  ["!* or *", "!* and *", "!* with *", "rollback*", "roll back*", "!*deploy*", "* rollback *", "* roll back *"]

# Words after a tag's version that mark a pre-release. Such a tag counts only if its pattern contains the word,
# as in "v*-rc*". This key cannot be set in your catalog.
pre_releases: [alpha, beta, rc, cr, pre, next, dev, prerelease, preview, canary, nightly, snapshot]

incidents:
  # Types and labels of the issues that are incidents.
  types: [incident, "[System] Incident"]
  labels: [incident]
  # Titles, labels and components of the incidents that no deployment caused.
  external: [external, third-party]
  # Severities of the alerts that are incidents. An alert without a severity label has the severity "unset".
  severities: [critical, page, high, sev0, sev1, p0, p1, "!warning", "!low", "!info", "!none"]
  # Names of labels, not patterns. The first label that an alert has names its service.
  service_labels: [service, app, job, alertname]
  # Names of labels, not patterns. An alert's environment is the first value that matches a production pattern.
  environment_labels: [environment, env, stage, cluster, namespace]
  # Names of the alerts that do not count as incidents. These are about the monitoring itself.
  ignored_alerts: [DatasourceError, DatasourceNoData, Watchdog, InfoInhibitor]

# A namespace is often named after a product, so default production patterns that match one of these words are
# ignored for an alert's namespace label. This key cannot be set in your catalog, but your own production entries apply.
product_words: [plan, pre, non, review]

# Labels, branches and titles of the pull requests that repair production.
# The word must come first, so "Document the hotfix process" is not a hotfix.
hotfixes: [hotfix, hotfix/*, hotfix-*, hotfix_*, "hotfix *", "hotfix:*", "hotfix(*", "hotfix!*", "[hotfix]*"]

# Subjects of merge commits, which do not count as changes. They are used only if a commit's parents are not known.
# "Merge X" and "Merge X into Y" are merges too, if X is a known branch.
# So are "Merge #12", "Merge #12 #13", "Merge #12 into main" and "Merge #12: Title".
merge_subjects:
  ["Merge branch '*", "Merge branches '*", "Merge remote-tracking branch*", "Merge remote branch '*",
   "Merge tag '*", "Merge tags '*", "Merge commit '*", "Merge commits '*", "Merge pull request #*",
   "Merge pull request '*", "Merge PR #*", "Merge https://*", "Merge ssh://*", "Merge git://*",
   "Merge github.com:*", "Merge gitlab.com:*"]

# Release branches, which are assumed to be cut from the development branch.
release_branches: [release*]

issues:
  # Resolutions and statuses of work that was not done.
  dropped:
    [Won't Do, Won’t Do, Won't Fix, Won’t Fix, Not Planned, Declined, Cancelled, Canceled, Rejected,
     Obsolete, Abandoned, Withdrawn, Discarded, Duplicate, Cannot Reproduce, Not a Bug,
     "!Done", "!Fixed", "!Resolved", "!Closed", "!Completed", "!Released"]
  # Types and labels of the issues that are bugs. A label also matches by its part after the last / or colon.
  bugs: [bug]

# Without events from Jira, a word such as SHOP-12 is the key of an issue, unless it starts with one of these.
# This key cannot be set in your catalog.
standards:
  [AES, AGPL, BSD, CRC, CVE, CWE, ECMA, ES, GHSA, GMT, GO, GPL, GPT, HTTP, IEEE, ISO, JDK, JEP, JSR, LGPL, MD,
   MPL, PEP, PKCS, PR, PYSEC, RFC, RSA, RUSTSEC, SHA, SHA2, SHA3, TLS, UCS, UTC, UTF, X86]

# Bots that write or review code: their logins without [bot], not patterns. The provider must mark the account as a bot.
agents:
  [amazon-q-developer, chatgpt-codex-connector, claude, coderabbitai, codex, copilot, copilot-pull-request-reviewer,
   copilot-swe-agent, cursor, devin-ai-integration, gemini-code-assist, google-labs-jules, openhands-agent, sweep-ai]

# Logins of bots that the provider does not mark. A login such as ReviewBot, with a capital B, is a bot too.
# This key cannot be set in your catalog. List an account under "bots" to make it a bot, or under "people" to make it human.
bot_logins: [renovate, dependabot, "*-bot", "*_bot"]

# Setup asks you about the names that match these lists. They affect no metric, and cannot be set in your catalog.
hints:
  alerts: ["*deadman*", "*heartbeat*", "*watchdog*", "* test alert *", "*always*firing*", "alertmanager*", "prometheus*"]
  exporters:
    ["*kube-state-metrics*", "*exporter*", "*kubelet*", "*cadvisor*", "*blackbox*", "*prometheus*", "kubernetes-*", apiserver]
  workflows:
    ["!*lint*", "!* dry *", "!*draft*", "!* notes *", "!*cleanup*", "!* clean up *", "!* notify *",
     "!* validate *", "!* verify *", "!* smoke *",
     "* to prod *", "* to production *",
     "!* staging *", "!* stage *", "!* stg *", "!*preview*", "!* dev *", "!*develop*", "!* qa *", "!* uat *",
     "!* sandbox *", "!* review *", "!* pr *", "!* docs *", "!* nightly *", "!* pre *", "!* non *",
     "!*preprod*", "!*nonprod*", "!* to test *", "!* deploy test *",
     "*deploy*", "*deliver*", "*rollout*", "* ship *", "* promote *", "* cd *", "* release *", "* publish *",
     "!* ci *", "!*test*", "!*check*", "!* build *", "!*codeql*", "!* scan *", "!* security *", "!* coverage *",
     "!*format*", "!*analy*", "!* e2e *", "!* stale *", "!*label*", "!*dependabot*", "!* renovate *", "!*benchmark*",
     "* prod *", "* prd *", "* production *", "* live *"]
  incidents:
    ["*incident*", "*outage*", "*downtime*", "*mortem*", "* emergency *", "* sev0 *", "* sev1 *", "* sev2 *",
     "* severity 1 *", "* p0 *", "* prod bug *", "* production bug *", "* production issue *"]
