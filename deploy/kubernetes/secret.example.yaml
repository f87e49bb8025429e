# Copy this file to a place outside the checkout, fill it in and apply it. Keep every key.
apiVersion: v1
kind: Secret
metadata: {name: hookline}
stringData:
  github-secret: ""
  jira-secret: ""
  # at least 16 characters
  console-password: ""
  # an existing user of ClickHouse, who creates the tables, the writer and the analyst
  migration-user: ""
  migration-password: ""
  writer-password: ""
  analyst-password: ""
  # The rest may stay as it is if Redis and Kafka have no authentication.
  redis-user: ""
  redis-password: ""
  kafka.properties: |
    security.protocol=PLAINTEXT
