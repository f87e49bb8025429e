package dev.hookline.standalone.flink;

import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.ProcessService;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;

final class JobManager extends ProcessService {
  static final String NAME = "flink-jobmanager";

  private final ClusterFiles files;
  private final FlinkClient rest;
  private final boolean ha;

  JobManager(ClusterFiles files, String name, URI url, boolean ha) {
    super(name, url.toString(), files.log(name));
    this.files = files;
    this.rest = new FlinkClient(url);
    this.ha = ha;
  }

  @Override
  protected ChildProcess launch() {
    Path temp = files.freshTemp(name());
    return files.startJobManager(
        name(),
        ha,
        List.of(
            "-Xms64m",
            "-Xmx256m",
            "-XX:MaxMetaspaceSize=128m",
            // No event passes through this process, so the optimizing compiler would not pay off.
            "-XX:CompilationMode=quick-only",
            // the file that the web interface shows
            "-Dlog.file=" + log()),
        List.of(
            "-Dio.tmp.dirs=" + temp, "-Dblob.storage.directory=" + temp, "-Dweb.tmpdir=" + temp));
  }

  /** Waits until Flink's REST API lists the job, whether or not the job is running. */
  @Override
  protected void awaitReady(ChildProcess started) {
    started.awaitReady(
        "the job at " + endpoint(), () -> rest.job().value().isPresent(), START_TIMEOUT);
  }
}
