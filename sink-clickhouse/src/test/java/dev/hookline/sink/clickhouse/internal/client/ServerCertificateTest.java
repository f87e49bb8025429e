package dev.hookline.sink.clickhouse.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.standalone.servers.StandaloneException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerCertificateTest {

  private static final int DNS = 2;

  @TempDir private Path directory;

  @Test
  void theCertificateHasTheGivenNames() throws Exception {
    ServerCertificate made = ServerCertificate.make(directory, "dns:kafka,dns:redis");
    X509Certificate certificate;
    try (InputStream in = Files.newInputStream(made.certificate())) {
      certificate =
          (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
    }
    assertThat(certificate.getSubjectAlternativeNames())
        .containsExactlyInAnyOrder(List.of(DNS, "kafka"), List.of(DNS, "redis"));
  }

  @Test
  void reportsKeytoolErrors() {
    assertThatThrownBy(() -> ServerCertificate.make(directory, "nonsense"))
        .isInstanceOf(StandaloneException.class)
        .hasMessageContaining("keytool");
  }
}
