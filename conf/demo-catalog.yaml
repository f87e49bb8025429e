# The people and teams of the simulated company. The demo applies this file if acme has no catalog.
organisation: acme
people:
  ada: [github:ada, jira:ada]
  barbara: [github:barbara, jira:barbara]
  clara: [github:clara, jira:clara]
  donald: [github:donald, jira:donald]
  edsger: [github:edsger, jira:edsger]
  frances: [github:frances, jira:frances]
  grace: [github:grace, jira:grace]
  hedy: [github:hedy, jira:hedy]
  ada2: [github:ada2, jira:ada2]
  barbara2: [github:barbara2, jira:barbara2]
  clara2: [github:clara2, jira:clara2]
  donald2: [github:donald2, jira:donald2]
teams:
  shop: [ada, clara, edsger, grace, ada2, clara2]
  search: [barbara, donald, frances, hedy, barbara2, donald2]
