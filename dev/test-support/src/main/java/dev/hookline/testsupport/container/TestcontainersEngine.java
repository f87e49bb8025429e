package dev.hookline.testsupport.container;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.PullImageResultCallback;
import com.github.dockerjava.api.exception.DockerClientException;
import com.github.dockerjava.api.exception.NotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.ImageNameSubstitutor;

/**
 * The engine that Testcontainers finds. Asking it directly avoids Testcontainers' start, which runs
 * a container at once and repeats a failed pull for two minutes.
 */
final class TestcontainersEngine implements ContainerEngine {
  private final DockerClient client;

  private TestcontainersEngine(DockerClient client) {
    this.client = client;
  }

  /**
   * Finds an engine by the configuration of Testcontainers.
   *
   * @throws RuntimeException if none responds
   */
  static ContainerEngine connect() {
    DockerClient client =
        DockerClientProviderStrategy.getClientForConfig(
            DockerClientFactory.instance().getTransportConfig());
    client.pingCmd().exec();
    return new TestcontainersEngine(client);
  }

  @Override
  public boolean has(String image) {
    try {
      client.inspectImageCmd(inUse(image).asCanonicalNameString()).exec();
      return true;
    } catch (NotFoundException e) {
      return false;
    }
  }

  @Override
  public boolean pull(String image, Duration timeout) throws InterruptedException {
    DockerImageName name = inUse(image);
    try (Pull pulled =
        client
            .pullImageCmd(name.getUnversionedPart())
            .withTag(name.getVersionPart())
            .exec(new Pull())) {
      return pulled.awaitCompletion(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The name with the registry from Testcontainers' configuration, if any. */
  private static DockerImageName inUse(String image) {
    return ImageNameSubstitutor.instance().apply(DockerImageName.parse(image));
  }

  /** Throws an error to the waiting thread. The library would log it with its stack trace. */
  private static final class Pull extends PullImageResultCallback {
    private volatile @Nullable RuntimeException failure;

    @Override
    public void onError(Throwable error) {
      failure =
          error instanceof RuntimeException known
              ? known
              : new DockerClientException("pull", error);
      onComplete();
    }

    @Override
    protected void throwFirstError() {
      if (failure != null) {
        throw failure;
      }
      super.throwFirstError();
    }
  }
}
