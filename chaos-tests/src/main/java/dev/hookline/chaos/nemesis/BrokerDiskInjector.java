package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.contract.Topics;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.ManagedService;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Kills the broker that leads the most partitions, damages its disk, and restarts it. The lost
 * records are still on the other replicas.
 */
final class BrokerDiskInjector implements FaultInjector {

  /** What happens to the webhook topic's segments. */
  enum Damage {
    /** The whole data directory is deleted, including the cluster's metadata. */
    DELETED,
    /** The second half of each segment is cut off. */
    TRUNCATED,
    /** The byte in the middle of each segment is inverted. */
    CORRUPTED
  }

  private final ChaosStack stack;
  private final BrokerSelector brokers;
  private final Damage damage;
  private ManagedService broker;

  BrokerDiskInjector(ChaosStack stack, Damage damage) {
    this.stack = stack;
    this.brokers = new BrokerSelector(stack);
    this.damage = damage;
  }

  @Override
  public String inject() throws FaultHadNoEffectException, IOException, InterruptedException {
    broker = brokers.leader();
    Path disk = stack.directory().data(broker.name()).resolve("data");
    Await.until("a record on " + broker.name(), () -> !segments(disk).isEmpty());
    KillInjector.kill(broker);
    List<Path> segments = segments(disk);
    if (damage == Damage.DELETED) {
      FileTree.delete(disk);
    } else {
      for (Path segment : segments) {
        damage(segment);
      }
    }
    return "%s was killed, and %d segments with records were %s"
        .formatted(broker.name(), segments.size(), damage.name().toLowerCase(Locale.ROOT));
  }

  /** Returns the segments of the webhook topic that are not empty. */
  private static List<Path> segments(Path disk) throws IOException {
    String segment = Topics.WEBHOOK_EVENTS + "-\\d+/\\d+\\.log";
    try (Stream<Path> files = Files.walk(disk)) {
      return files
          .filter(file -> disk.relativize(file).toString().matches(segment))
          .filter(file -> file.toFile().length() > 0)
          .toList();
    }
  }

  private void damage(Path segment) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
      long middle = file.length() / 2;
      if (damage == Damage.TRUNCATED) {
        file.setLength(middle);
      } else {
        file.seek(middle);
        int original = file.read();
        file.seek(middle);
        file.write(~original);
      }
    }
  }

  @Override
  public void heal() {
    KillInjector.restartIfDead(broker);
  }

  @Override
  public String verifyAfterHeal() throws FaultHadNoEffectException, InterruptedException {
    brokers.awaitInSync();
    return "it is in sync again";
  }
}
