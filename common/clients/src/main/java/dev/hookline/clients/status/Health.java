package dev.hookline.clients.status;

import dev.hookline.clients.Http;
import dev.hookline.clients.kafka.KafkaConfig;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;

/**
 * The result of a health check.
 *
 * @param problem why the component is not up; empty when it is
 */
public record Health(State state, String problem) {

  static final Health UP = new Health(State.UP, "");

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int MAX_BODY_CHARACTERS = 1_000;

  /** A component is up, responds but is not ready, or does not respond. */
  public enum State {
    UP,
    NOT_READY,
    DOWN;

    /** Returns the name used in text and JSON output, such as {@code not ready}. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /** Returns whether the state is {@link State#UP}. */
  public boolean isUp() {
    return state == State.UP;
  }

  static Health down(String problem) {
    return new Health(State.DOWN, problem);
  }

  static Health notReady(String problem) {
    return new Health(State.NOT_READY, problem);
  }

  /** Checks that a GET returns 200. */
  public static Health ofHttp(URI server, String path) {
    try {
      Http.Response response = get(server, path);
      String body = response.body().strip().replace('\n', ' ');
      String excerpt = body.substring(0, Math.min(body.length(), MAX_BODY_CHARACTERS));
      return response.status() == 200
          ? UP
          : notReady("status " + response.status() + " " + excerpt);
    } catch (IOException e) {
      return down(rootCause(e));
    }
  }

  /** Checks that the cluster has a broker. */
  public static Health ofKafka(KafkaConfig kafka) {
    Admin admin = null;
    try {
      admin = Admin.create(kafka.clientSettings());
      return admin.describeCluster().nodes().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS).isEmpty()
          ? notReady("no broker is registered yet")
          : UP;
    } catch (TimeoutException e) {
      return down("no response within " + TIMEOUT.toSeconds() + " s");
    } catch (KafkaException | ExecutionException e) {
      return down(rootCause(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return down("interrupted");
    } finally {
      if (admin != null) {
        admin.close(Duration.ZERO); // otherwise it waits 10 s for the pending request
      }
    }
  }

  static Http.Response get(URI server, String path) throws IOException {
    return Http.get(URI.create(server + path), TIMEOUT);
  }

  private static String rootCause(Throwable failure) {
    Throwable cause =
        Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
            .filter(exception -> exception.getMessage() != null)
            .reduce((outer, inner) -> inner)
            .orElse(failure);
    return cause.getClass().getSimpleName()
        + (cause.getMessage() == null ? "" : ": " + cause.getMessage());
  }
}
