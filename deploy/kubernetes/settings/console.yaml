listen: 0.0.0.0:8083
# the name of your Ingress
#allowedHosts: [hookline.example.org]
password: "${HOOKLINE_CONSOLE_PASSWORD}"
admin: http://hookline-admin:8081
flink: http://hookline-job-rest:8081
worker: http://hookline-worker:8084
clickhouse:
  url: "${HOOKLINE_CLICKHOUSE}"
  analystPassword: "${HOOKLINE_ANALYST_PASSWORD}"
  auditorPassword: "${HOOKLINE_AUDITOR_PASSWORD}"
