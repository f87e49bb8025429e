package dev.hookline.sink.clickhouse.internal.client;

import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.testsupport.proxy.FaultyProxy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * A self-signed certificate for tests, valid for two days.
 *
 * @param keyStore PKCS12 file with the key and the certificate
 * @param certificate PEM file with the certificate
 */
record ServerCertificate(Path keyStore, Path certificate) {

  /** The password of the key store and of the key. It is not a secret. */
  static final String PASSWORD = "sesame-store";

  private static final String ALIAS = "server";
  private static final String TYPE = "PKCS12";
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /**
   * Creates a certificate with the JDK's keytool.
   *
   * @param directory the files are written to a new subdirectory of it
   * @param alternativeNames in keytool's form, such as {@code dns:kafka,ip:127.0.0.1}
   * @throws dev.hookline.standalone.servers.StandaloneException if keytool fails
   */
  static ServerCertificate make(Path directory, String alternativeNames) {
    try {
      Path subdirectory = Files.createTempDirectory(directory, "certificate");
      Path keyStore = subdirectory.resolve("key.p12");
      Path certificate = subdirectory.resolve("certificate.pem");

      keytool(
          keyStore,
          List.of("-genkeypair", "-keyalg", "EC", "-dname", "CN=a server of a test"),
          List.of("-ext", "SAN=" + alternativeNames, "-validity", "2"));
      keytool(keyStore, List.of("-exportcert", "-rfc", "-file", certificate.toString()));

      return new ServerCertificate(keyStore, certificate);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Opens a proxy that accepts TLS with this certificate.
   *
   * @param port the port of a server without TLS on 127.0.0.1
   */
  FaultyProxy proxyTo(int port) throws IOException, GeneralSecurityException {
    char[] password = PASSWORD.toCharArray();
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(KeyStore.getInstance(keyStore.toFile(), password), password);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    return FaultyProxy.to(port, context.getServerSocketFactory(), InetAddress.getLoopbackAddress());
  }

  @SafeVarargs
  private static void keytool(Path store, List<String>... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.add("-J-XX:TieredStopAtLevel=1");
    for (List<String> group : arguments) {
      command.addAll(group);
    }
    command.addAll(List.of("-alias", ALIAS, "-keystore", store.toString()));
    command.addAll(List.of("-storetype", TYPE, "-storepass", PASSWORD));
    CommandOutput.check(store.getParent(), TIMEOUT, command);
  }
}
