package dev.hookline.cli.send;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.gateway.DeliveryResponse;
import org.junit.jupiter.api.Test;

class ResponseCountsTest {

  @Test
  void reasonIsTheProblemDetailOrElseTheBody() {
    assertThat(
            ResponseCounts.reason(
                new DeliveryResponse(
                    401,
                    "{\"type\":\"urn:hookline:problem:signature\",\"status\":401,\"detail\":\"it is another's\"}")))
        .isEqualTo("it is another's");
    assertThat(ResponseCounts.reason(new DeliveryResponse(502, " Bad gateway\n")))
        .isEqualTo("Bad gateway");
    assertThat(ResponseCounts.reason(new DeliveryResponse(500, ""))).isEmpty();
    assertThat(ResponseCounts.reason(new DeliveryResponse(500, "{\"error\":1}")))
        .isEqualTo("{\"error\":1}");
    assertThat(ResponseCounts.reason(new DeliveryResponse(0, "http://g: no connection")))
        .isEqualTo("no response from http://g: no connection");
  }
}
