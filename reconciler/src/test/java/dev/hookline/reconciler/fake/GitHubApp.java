package dev.hookline.reconciler.fake;

import static dev.hookline.clients.JsonObjects.object;
import static dev.hookline.reconciler.api.ApiFields.id;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.config.Settings;
import dev.hookline.reconciler.api.ApiConfig;
import dev.hookline.reconciler.api.GitHubApi;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/** A GitHub App with one installation, whose tokens last an hour. */
public final class GitHubApp {
  static final long INSTALLATION = 11;

  private final FakeApiServer server;
  private final Map<String, Instant> expiries = new HashMap<>();
  private volatile KeyPair keys;

  GitHubApp(FakeApiServer server) {
    this.server = server;
  }

  /** Returns a client that authenticates as the App, with a new key in PKCS#1 format. */
  public GitHubApi client() throws GeneralSecurityException {
    keys = KeyPairGenerator.getInstance("RSA").generateKeyPair();
    byte[] pkcs8 = keys.getPrivate().getEncoded();
    String pem =
        "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----"
            .formatted(
                "RSA PRIVATE KEY",
                Base64.getMimeEncoder()
                    .encodeToString(Arrays.copyOfRange(pkcs8, 26, pkcs8.length)));
    return new GitHubApi(
        Settings.of(
            ApiConfig.GitHub.class,
            Map.of("url", server.url().toString(), "appId", "42", "appKey", pem)),
        "acme",
        server,
        line -> {});
  }

  void register(FakeApiServer.Routes routes) {
    routes.add("GET /orgs/{org}/installation", request -> object("id", INSTALLATION));
    routes.add(
        "POST /app/installations/{installation_id}/access_tokens",
        request -> {
          String token = "installation-" + expiries.size();
          expiries.put(token, server.now().plusSeconds(3_600));
          request.status(201);
          return object("token", token, "expires_at", expiries.get(token));
        });
  }

  boolean hasIssued(String token) {
    return expiries.getOrDefault(token, Instant.MIN).isAfter(server.now());
  }

  boolean isSigned(String token) {
    String[] parts = token.split("\\.", -1);
    JsonNode claims = FakeApiServer.json(Base64.getUrlDecoder().decode(parts[1]));
    long now = server.now().getEpochSecond();
    try {
      Signature signature = Signature.getInstance("SHA256withRSA");
      signature.initVerify(keys.getPublic());
      signature.update((parts[0] + "." + parts[1]).getBytes(UTF_8));
      return signature.verify(Base64.getUrlDecoder().decode(parts[2]))
          && id(claims, "/iss") == 42
          && id(claims, "/iat") <= now
          && now < id(claims, "/exp")
          && id(claims, "/exp") <= now + 600;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }
}
