# Copy this file to a place outside the checkout, fill it in and apply it. Keep every key.
apiVersion: v1
kind: Secret
metadata: {name: hookline}
stringData:
  github-secret: ""
  jira-secret: ""
  # at least 16 characters
  console-password: ""
  # an existing user of ClickHouse, who creates the tables and the four users below
  migration-user: ""
  migration-password: ""
  job-password: ""
  writer-password: ""
  auditor-password: ""
  analyst-password: ""
  # empty until the first `hookline erase`: docs/guides/personal-data.md
  erasure-key: ""
  # The rest may stay as it is if Redis and Kafka have no authentication.
  redis-user: ""
  redis-password: ""
  kafka.properties: |
    security.protocol=PLAINTEXT
