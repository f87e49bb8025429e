# The settings of the console, which serves the web page. docs/reference/configuration.md has the others with their defaults.
listen: "${HOOKLINE_CONSOLE_HOST:-127.0.0.1}:${HOOKLINE_CONSOLE_PORT:-8083}"
# in a container: the address of the host at which the port is published
publishedOn: "${HOOKLINE_CONSOLE_PUBLISHED_ON:-}"
# the DNS name under which browsers reach it
allowedHosts: ["${HOOKLINE_CONSOLE_NAME:-localhost}"]
# at least 16 characters; beyond loopback, this or signOn is required
password: "${HOOKLINE_CONSOLE_PASSWORD:-}"
# opens only /api/v1; at least 16 characters
readToken: "${HOOKLINE_READ_TOKEN:-}"
# opens only /metrics; at least 16 characters
metricsToken: "${HOOKLINE_METRICS_TOKEN:-}"
# docs/install/access.md#sign-on
#signOn: {proxies: [127.0.0.1], peopleGroup: hookline-people}
# visible: show logins and payloads
people: "${HOOKLINE_PEOPLE:-hidden}"
clickhouse:
  url: "${HOOKLINE_CLICKHOUSE:-http://127.0.0.1:8123}"
  analystPassword: "${HOOKLINE_ANALYST_PASSWORD}"
  auditorPassword: "${HOOKLINE_AUDITOR_PASSWORD:-}"
# where the page Pipeline gets its figures
admin: "${HOOKLINE_ADMIN:-http://127.0.0.1:8081}"
flink: "${HOOKLINE_FLINK:-http://127.0.0.1:8082}"
worker: "${HOOKLINE_WORKER:-http://127.0.0.1:8084}"
