package dev.hookline.sink.clickhouse.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.sink.clickhouse.internal.block.PendingBlock;
import dev.hookline.sink.clickhouse.internal.block.TableIdentity;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.flink.api.connector.sink2.InitContext;
import org.apache.flink.core.fs.Path;
import org.apache.flink.metrics.MetricGroup;
import org.apache.flink.runtime.execution.SuppressRestartsException;

/**
 * Keeps a job without checkpoints from writing rows twice. If Flink runs its writer again, the rows
 * get new tokens, so ClickHouse cannot recognise those that it already has. The guard then fails
 * the job for good, unless no commit has begun.
 *
 * <p>It uses files, because attempts are numbered from 0 again after a JobManager failover. Not
 * thread-safe.
 */
public final class RerunGuard {
  private static final String CLEANUP = ".sql";

  /** Keeps a statement below ClickHouse's max_query_size. */
  private static final int TOKENS_PER_STATEMENT = 5000;

  private final Path directory;
  private final String job;
  private final TargetTable table;
  private final String subtask;
  private final Set<String> ownFiles = new HashSet<>();

  /**
   * Creates the guard of one writer or committer.
   *
   * @param root the block directory of the sink's table
   */
  public RerunGuard(
      Path root,
      TargetTable table,
      long submittedAtMillis,
      InitContext context,
      MetricGroup operator) {
    this.job = context.getJobInfo().getJobId().toString();
    this.directory = new RecordDirectory(root).resolve(submittedAtMillis, job);
    this.table = table;
    this.subtask =
        operator.getAllVariables().get("<operator_id>")
            + "_"
            + context.getTaskInfo().getIndexOfThisSubtask()
            + "_";
  }

  /** Fails if this writer has run before, and any subtask may have inserted rows. */
  public void beforeWriting() throws IOException {
    String started = subtask + "started";
    List<String> files = list();
    if (files.contains(started) && files.stream().anyMatch(name -> name.endsWith(CLEANUP))) {
      throw rerun();
    }
    AttemptDirectory.create(new Path(directory, started), new byte[0]);
  }

  /**
   * Records the statements that undo a commit. Fails if another attempt of this committer has
   * recorded other blocks, which a TaskManager can do even after Flink has given it up.
   */
  public void beforeCommit(List<PendingBlock> blocks) throws IOException {
    List<String> tokens = blocks.stream().map(block -> "'" + block.token() + "'").sorted().toList();
    StringBuilder statements = new StringBuilder();
    for (int from = 0; from < tokens.size(); from += TOKENS_PER_STATEMENT) {
      List<String> some =
          tokens.subList(from, Math.min(tokens.size(), from + TOKENS_PER_STATEMENT));
      statements.append(
          "DELETE FROM %s WHERE ingest_block IN (%s);\n"
              .formatted(table.quoted(), String.join(", ", some)));
    }
    String own = subtask + TableIdentity.hash(statements.toString()) + CLEANUP;
    ownFiles.add(own);
    AttemptDirectory.create(new Path(directory, own), statements.toString().getBytes(UTF_8));
    if (list().stream()
        .anyMatch(
            name ->
                name.startsWith(subtask) && name.endsWith(CLEANUP) && !ownFiles.contains(name))) {
      throw rerun();
    }
  }

  /** Says how to remove the rows of a job that has failed. */
  public String cleanup() {
    return "Before you submit the job again, clean up the table: run the DELETE statements in %s/*%s. Repeat that with the name of each view's target table that has ingest_block. For a Distributed table, put in the name of its local table, on each shard. Do the same for every other sink of this job."
        .formatted(ofAllTables(), CLEANUP);
  }

  /**
   * Returns a glob, because the first sink that fails ends the job before the others can report.
   */
  private String ofAllTables() {
    return directory.getParent().getParent().getParent() + "/*/commits/*_" + job;
  }

  private List<String> list() throws IOException {
    return AttemptDirectory.list(directory).stream().map(file -> file.getPath().getName()).toList();
  }

  private SuppressRestartsException rerun() {
    return new SuppressRestartsException(
        new IOException(
            "the job takes no checkpoints and has restarted, so it could write rows into %s twice. %s"
                .formatted(table, cleanup())));
  }
}
