package dev.hookline.cli.connect;

import picocli.CommandLine.Command;

@Command(name = "flux", description = "Generate the secret and the manifests for Flux.")
final class ConnectFluxCommand extends ConnectSecretCommand {
  ConnectFluxCommand() {
    super(
        "flux",
        """
        Set env and eventSources, and apply this in each cluster (docs/connect/flux.md).
        ---
        apiVersion: v1
        kind: Secret
        metadata: {name: hookline, namespace: flux-system}
        stringData:
          token: "{secret}"
        ---
        apiVersion: notification.toolkit.fluxcd.io/v1beta3
        kind: Provider
        metadata: {name: hookline, namespace: flux-system}
        spec:
          type: generic-hmac
          address: {url}/webhooks/flux/{org}
          secretRef: {name: hookline}
        ---
        apiVersion: notification.toolkit.fluxcd.io/v1beta3
        kind: Alert
        metadata: {name: hookline, namespace: flux-system}
        spec:
          providerRef: {name: hookline}
          eventMetadata: {env: production}
          eventSources:
            - {kind: Kustomization, name: my-service, namespace: flux-system}
            - {kind: HelmRelease, name: "*", namespace: my-apps}
        ---
        """);
  }
}
