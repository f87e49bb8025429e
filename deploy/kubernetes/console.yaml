apiVersion: apps/v1
kind: Deployment
metadata: {name: hookline-console}
spec:
  selector: {matchLabels: {app: hookline-console}}
  template:
    metadata: {labels: {app: hookline-console}}
    spec:
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: console
          image: hookline/console
          envFrom: [{configMapRef: {name: hookline-addresses}}]
          env:
            - name: HOOKLINE_CONSOLE_PASSWORD
              valueFrom: {secretKeyRef: {name: hookline, key: console-password}}
            - name: HOOKLINE_ANALYST_PASSWORD
              valueFrom: {secretKeyRef: {name: hookline, key: analyst-password}}
            - name: HOOKLINE_AUDITOR_PASSWORD
              valueFrom: {secretKeyRef: {name: hookline, key: auditor-password}}
          ports: [{name: web, containerPort: 8083}]
          # /readyz needs no password and checks no other server.
          startupProbe: {httpGet: {path: /readyz, port: web}, periodSeconds: 2, failureThreshold: 60}
          livenessProbe: {httpGet: {path: /readyz, port: web}, timeoutSeconds: 5}
          resources: {requests: {cpu: 100m, memory: 480Mi}, limits: {memory: 480Mi}}
          securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          volumeMounts: [{name: settings, mountPath: /etc/hookline}, {name: tmp, mountPath: /tmp}]
      volumes:
        - {name: settings, projected: {sources: [{configMap: {name: hookline-console}}]}}
        - {name: tmp, emptyDir: {}}
---
apiVersion: v1
kind: Service
metadata: {name: hookline-console}
spec:
  selector: {app: hookline-console}
  ports: [{port: 8083, targetPort: web}]
