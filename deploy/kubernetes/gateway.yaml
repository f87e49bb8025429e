apiVersion: apps/v1
kind: Deployment
metadata: {name: hookline-gateway}
spec:
  # The autoscaler sets the replicas.
  selector: {matchLabels: {app: hookline-gateway}}
  strategy: {rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}
  template:
    metadata: {labels: {app: hookline-gateway}}
    spec:
      # preStop 10 s, in-flight requests up to 20 s, closing the clients 5 s
      terminationGracePeriodSeconds: 45
      # Service links would set HOOKLINE_GATEWAY_PORT to tcp://…
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app: hookline-gateway}}
      containers:
        - name: gateway
          image: hookline/gateway
          envFrom: [{configMapRef: {name: hookline-addresses}}]
          env:
            - name: HOOKLINE_GITHUB_SECRET
              valueFrom: {secretKeyRef: {name: hookline, key: github-secret}}
            - name: HOOKLINE_JIRA_SECRET
              valueFrom: {secretKeyRef: {name: hookline, key: jira-secret}}
            - name: HOOKLINE_REDIS_USER
              valueFrom: {secretKeyRef: {name: hookline, key: redis-user}}
            - name: HOOKLINE_REDIS_PASSWORD
              valueFrom: {secretKeyRef: {name: hookline, key: redis-password}}
          ports: [{name: webhooks, containerPort: 8080}, {name: admin, containerPort: 8081}]
          startupProbe: {httpGet: {path: /livez, port: admin}, periodSeconds: 2, failureThreshold: 60}
          livenessProbe: {httpGet: {path: /livez, port: admin}, timeoutSeconds: 5}
          readinessProbe: {httpGet: {path: /readyz, port: admin}, periodSeconds: 5, timeoutSeconds: 3}
          # SIGTERM closes the port at once, so proxies must drop the pod first. GitHub does not retry.
          lifecycle: {preStop: {exec: {command: [sleep, "10"]}}}
          resources: {requests: {cpu: 500m, memory: 1Gi}, limits: {memory: 1Gi}}
          securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          volumeMounts: [{name: settings, mountPath: /etc/hookline}, {name: tmp, mountPath: /tmp}]
      volumes:
        - name: settings
          projected:
            sources:
              - configMap: {name: hookline-gateway}
              - secret: {name: hookline, items: [{key: kafka.properties, path: kafka.properties}]}
        - {name: tmp, emptyDir: {}}
---
apiVersion: v1
kind: Service
metadata: {name: hookline-gateway}
spec:
  selector: {app: hookline-gateway}
  ports: [{port: 8080, targetPort: webhooks}]
---
# Health and metrics, without authentication. The console also reads why a gateway is not ready.
apiVersion: v1
kind: Service
metadata: {name: hookline-admin}
spec:
  selector: {app: hookline-gateway}
  publishNotReadyAddresses: true
  sessionAffinity: ClientIP
  ports: [{port: 8081, targetPort: admin}]
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: hookline-gateway}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: hookline-gateway}
  minReplicas: 2
  maxReplicas: 6
  metrics:
    - type: Resource
      resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: hookline-gateway}
spec:
  selector: {matchLabels: {app: hookline-gateway}}
  maxUnavailable: 1
  # Without Kafka no gateway is ready. That must not block the drain of a node.
  unhealthyPodEvictionPolicy: AlwaysAllow
