# The settings of the console, which serves the web page. docs/reference/configuration.md lists all settings and their defaults.
listen: "${HOOKLINE_CONSOLE_HOST:-127.0.0.1}:${HOOKLINE_CONSOLE_PORT:-8083}"
# in a container: the host address on which the port is published
publishedOn: "${HOOKLINE_CONSOLE_PUBLISHED_ON:-}"
# the DNS name under which browsers reach the console
allowedHosts: ["${HOOKLINE_CONSOLE_NAME:-localhost}"]
# at least 16 characters; required if the console is reachable beyond loopback, unless signOn is set
password: "${HOOKLINE_CONSOLE_PASSWORD:-}"
# set by 'hookline demo', whose own events need no password
demoMarker: "${HOOKLINE_DEMO_MARKER:-}"
# grants access to /api/v1 only; at least 16 characters
readToken: "${HOOKLINE_READ_TOKEN:-}"
# grants access to /metrics only; at least 16 characters
metricsToken: "${HOOKLINE_METRICS_TOKEN:-}"
# single sign-on through a proxy: docs/install/sign-on.md
#signOn: {proxies: [127.0.0.1], peopleGroup: hookline-people}
# 'visible' shows logins and payloads
people: "${HOOKLINE_PEOPLE:-hidden}"
clickhouse:
  url: "${HOOKLINE_CLICKHOUSE:-http://127.0.0.1:8123}"
  analystPassword: "${HOOKLINE_ANALYST_PASSWORD}"
  auditorPassword: "${HOOKLINE_AUDITOR_PASSWORD:-}"
# ClickHouse's HTTP interface as browsers reach it; the page then links to its SQL editor
sqlEditor: "${HOOKLINE_SQL_EDITOR:-}"
# where the Pipeline page gets its figures
admin: "${HOOKLINE_ADMIN:-http://127.0.0.1:8081}"
flink: "${HOOKLINE_FLINK:-http://127.0.0.1:8082}"
worker: "${HOOKLINE_WORKER:-http://127.0.0.1:8084}"
