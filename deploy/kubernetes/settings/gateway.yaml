# Put your organisations in place of acme. A new variable needs a key in the Secret and a line in ../gateway.yaml.
listen: 0.0.0.0:8080
admin: 0.0.0.0:8081
kafka:
  bootstrapServers: "${HOOKLINE_KAFKA}"
  clientProperties: kafka.properties
redis:
  url: "${HOOKLINE_REDIS}"
  user: "${HOOKLINE_REDIS_USER:-}"
  password: "${HOOKLINE_REDIS_PASSWORD:-}"
organisations:
  acme:
    secrets:
      github: ["${HOOKLINE_GITHUB_SECRET}"]
      jira: ["${HOOKLINE_JIRA_SECRET}"]
