package dev.hookline.cli.installation;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.kafka.KafkaConfig;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;

/** Checks over the network whether the servers of a target answer. */
public final class HealthChecks {

  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final int MAX_SHOWN = 300;
  static final HttpClient HTTP = HttpClient.newBuilder().connectTimeout(LIMIT).build();

  private HealthChecks() {}

  /** The answer of a server: up; or there, but not ready; or down. */
  public enum State {
    UP,
    NOT_READY,
    DOWN;

    /** For people and JSON, such as {@code not ready}. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /**
   * What a check found.
   *
   * @param state of the server
   * @param problem why it is not up; empty when it is
   */
  public record Health(State state, String problem) {
    private static final Health UP = new Health(State.UP, "");
  }

  /** A server of a target. */
  public enum Server {
    GATEWAY,
    ADMIN,
    KAFKA,
    FLINK,
    CLICKHOUSE;

    /** For people and JSON, such as {@code kafka}. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Where it is, as the target's file has it. */
    public String address(Installation target) {
      return switch (this) {
        case GATEWAY -> target.gateway().toString();
        case ADMIN -> target.admin().toString();
        case KAFKA -> target.kafka().bootstrapServers();
        case FLINK -> target.flink().toString();
        case CLICKHOUSE -> target.clickhouse().url().toString();
      };
    }

    /** Asks it for a sign of life; takes 5 s at most. */
    public Health check(Installation target) {
      return switch (this) {
        // any answer, such as 404, shows that webhooks are received
        case GATEWAY -> http(target.gateway(), "/", status -> true);
        case ADMIN -> http(target.admin(), "/readyz", status -> status == 200);
        case KAFKA -> kafka(target.kafka());
        case FLINK -> http(target.flink(), "/overview", status -> status == 200);
        case CLICKHOUSE -> http(target.clickhouse().url(), "/ping", status -> status == 200);
      };
    }
  }

  /**
   * Waits until a server is up.
   *
   * @param limit for how long at most
   * @param progress gets what it is waiting for
   * @throws HooklineException naming the server and its last problem, when the limit has passed
   */
  public static void await(
      Installation target, Server server, Duration limit, Consumer<String> progress) {
    long deadline = System.nanoTime() + limit.toNanos();
    String name = server.label() + " at " + server.address(target);
    for (Health health = server.check(target);
        health.state() != State.UP;
        health = server.check(target)) {
      if (System.nanoTime() - deadline >= 0 || Thread.currentThread().isInterrupted()) {
        throw HooklineException.error(
            "%s was not ready within %d s (%s): start it, or wait longer by --wait"
                .formatted(name, limit.toSeconds(), health.problem()));
      }
      progress.accept("waiting for " + name);
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  private static Health http(URI server, String path, IntPredicate up) {
    HttpRequest request = HttpRequest.newBuilder(URI.create(server + path)).timeout(LIMIT).build();
    try {
      HttpResponse<InputStream> response =
          HTTP.send(request, HttpResponse.BodyHandlers.ofInputStream());
      try (InputStream body = response.body()) {
        return up.test(response.statusCode())
            ? Health.UP
            : new Health(
                State.NOT_READY,
                "status %d %s"
                    .formatted(
                        response.statusCode(),
                        new String(body.readNBytes(MAX_SHOWN), StandardCharsets.UTF_8).strip()));
      }
    } catch (IOException e) {
      return down(e);
    } catch (InterruptedException e) {
      return interrupted();
    }
  }

  private static Health kafka(KafkaConfig kafka) {
    Admin admin = null;
    try {
      admin = Admin.create(kafka.clientSettings());
      return admin.describeCluster().nodes().get(LIMIT.toSeconds(), TimeUnit.SECONDS).isEmpty()
          ? new Health(State.NOT_READY, "no broker is registered yet")
          : Health.UP;
    } catch (KafkaException | ExecutionException | TimeoutException e) {
      return down(e);
    } catch (InterruptedException e) {
      return interrupted();
    } finally {
      if (admin != null) {
        admin.close(Duration.ZERO); // else it waits for the answer for 10 s
      }
    }
  }

  private static Health interrupted() {
    Thread.currentThread().interrupt();
    return new Health(State.DOWN, "interrupted");
  }

  /** The innermost cause with a message: the outer ones only name the step of the client. */
  private static Health down(Throwable failure) {
    Throwable shown =
        Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
            .filter(cause -> cause.getMessage() != null)
            .reduce((outer, inner) -> inner)
            .orElse(failure);
    return new Health(
        State.DOWN,
        shown.getClass().getSimpleName()
            + (shown.getMessage() == null ? "" : ": " + shown.getMessage()));
  }
}
