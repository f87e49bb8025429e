package dev.hookline.console;

import dev.hookline.clients.clickhouse.ClickHouseConfig;
import dev.hookline.config.Secret;
import dev.hookline.config.Setting;
import dev.hookline.config.SettingException;
import dev.hookline.console.panel.People;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Optional;

/**
 * The console's settings; docs/reference/configuration.md describes the file.
 *
 * @param listen address of the web page
 * @param publishedOn in a container, the host's address at which the port is published
 * @param password accepted in Basic authentication with any user name, or as a bearer token
 * @param people whether logins and payloads are shown
 * @param clickhouse the server, which is read as the analyst
 * @param admin where the gateway answers {@code /readyz} and {@code /metrics}
 * @param flink the JobManager's REST API
 * @param worker the worker's address, for its health and the page Alerts
 */
public record ConsoleConfig(
    @Setting("127.0.0.1:8083") InetSocketAddress listen,
    Optional<String> publishedOn,
    Optional<Secret> password,
    @Setting("hidden") People people,
    ClickHouseConfig clickhouse,
    @Setting(example = "http://127.0.0.1:8081") URI admin,
    @Setting(example = "http://127.0.0.1:8082") URI flink,
    @Setting(example = "http://127.0.0.1:8084") Optional<URI> worker) {

  /** Rejects a console that other machines can reach without a password. */
  public ConsoleConfig {
    String host = publishedOn.orElse(listen.getHostString());
    if (password.isEmpty() && !AccessCheck.isLoopback(host)) {
      throw new SettingException(
          "password",
          "is missing, and other machines can reach the console at "
              + host
              + "; set one, or listen on 127.0.0.1");
    }
  }
}
