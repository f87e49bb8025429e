package dev.hookline.clients.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.testsupport.junit.StubServer;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GatewayProbeTest {

  @Test
  void warnsOfAGatewayWithAnotherPrefix() throws IOException {
    try (StubServer admin = new StubServer()) {
      admin
          .stub("/readyz", "ok")
          .stub("/metrics", "#")
          .stub("/settings", "{\"topic\": \"a.webhook-events\"}");
      Status status = new Status();

      new GatewayProbe(Optional.empty(), admin.base(), Optional.of("a.webhook-events"))
          .readInto(status);
      assertThat(status.warnings).isEmpty();

      new GatewayProbe(Optional.empty(), admin.base(), Optional.of("b.webhook-events"))
          .readInto(status);
      assertThat(status.warnings.toString())
          .contains("a.webhook-events instead of b.webhook-events");
      assertThat(status.faults).hasSize(1);
    }
  }
}
