# ChartTest's values, over deploy/helm/example-values.yaml.
image: {tag: "1", pullSecrets: [images]}
connections: providers
kafka: {secret: kafka}
clickhouse: {database: metrics, migrationUser: admin, cluster: main, tables: {mine.sql: SELECT 1}}
redis: {user: hookline}
outbox: {url: "postgresql://postgres:5432/hookline"}
s3: {endpoint: "http://minio:9000"}
backup: {to: "http://minio:9000/backups", interval: 1d}
gateway:
  replicas: null
  organisations:
    my-company:
      secrets:
        jira: [{name: old, value: "${file:my-company-github}", until: "2027-01-31T18:00:00Z"}]
      rateLimit: {perSecond: 100, burst: 1000000}
  settings: {limits: {requestTimeout: 9s}}
  service: {type: LoadBalancer, annotations: {owner: platform}}
job:
  settings: {windows: {hourlyActivity: "off"}, kafka: {groupId: metrics}}
  flink: {restart-strategy.exponential-delay.jitter-factor: 0.2}
  jobManager: {standby: true}
  serviceAccountAnnotations: {owner: platform}
worker:
  secret: tokens
  settings: {payloadRetention: 90d, destinations: {team: {url: "${file:slack}"}}}
  apis: {org: my-company, github: {token: "${file:github}"}}
  journalsClaim: journals
  heapMiB: 2048
  rules: {mine.sql: SELECT 1}
console:
  settings: {allowedHosts: [hookline.example.org]}
  sidecars: [{name: proxy, image: oauth2-proxy, ports: [{containerPort: 4180}]}]
cli: {erasuresClaim: erasures}
env: [{name: JAVA_TOOL_OPTIONS, value: -Djavax.net.ssl.trustStore=/etc/trust/trust.p12}]
volumes: [{name: trust, secret: {secretName: trust}}]
volumeMounts: [{name: trust, mountPath: /etc/trust}]
podAnnotations: {owner: platform}
nodeSelector: {pool: metrics}
tolerations: [{key: pool, operator: Exists}]
