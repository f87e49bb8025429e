apiVersion: v2
name: hookline
description: Counts each webhook exactly once, and turns the webhooks into delivery metrics.
type: application
version: 0.8.0
appVersion: 0.8.0
kubeVersion: ">=1.27.0-0"
