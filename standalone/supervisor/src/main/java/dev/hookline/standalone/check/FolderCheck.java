package dev.hookline.standalone.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.alerts.AlertConfig;
import dev.hookline.alerts.AlertRule;
import dev.hookline.alerts.RuleException;
import dev.hookline.alerts.RuleQuery;
import dev.hookline.cli.CliContext;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.FileCheck;
import dev.hookline.cli.installation.ServerFiles;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.config.ConfFolders;
import dev.hookline.config.ConnectionStore;
import dev.hookline.config.FolderListing;
import dev.hookline.config.SettingException;
import dev.hookline.contract.OfflineJob;
import dev.hookline.gateway.GatewayMain;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.supervisor.StackSettings;
import dev.hookline.tables.TableNote;
import dev.hookline.tables.TableNote.Kind;
import dev.hookline.tables.UserTableMigrator;
import dev.hookline.tables.typed.Models;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One run of {@code hookline check}. It only reads the folder and the data directory. */
public final class FolderCheck {

  /** The errors in the files, and the outcome of each test that has run. */
  public record Result(List<String> errors, List<TestOutcome> tests) {}

  /** A test has passed if it has no failures. */
  public record TestOutcome(String file, List<String> failures) {}

  private static final int MAX_DEPTH = 8;

  private final CliContext context;
  private final Terminal terminal;
  private final ConfFolders conf;
  private final Result result = new Result(new ArrayList<>(), new ArrayList<>());

  public FolderCheck(CliContext context, Terminal terminal, Path folder) {
    this.context = context;
    this.terminal = terminal;
    this.conf = new ConfFolders(folder.toAbsolutePath().normalize(), context.conf().shipped());
  }

  /** Runs the check. If the thread is interrupted, it cleans up and throws an exception. */
  public Result run(Optional<URI> server) throws IOException {
    Path scratch = Files.createTempDirectory("hookline-check");
    try {
      Map<String, String> environment =
          StackSettings.standInEnvironment(
              new CliContext(
                  context.environment(),
                  context.root(),
                  context.dist(),
                  scratch,
                  context.out(),
                  context.err()));
      ConnectionStore connections = new ConnectionStore(conf.own().resolveSibling("connections"));
      environment.putAll(conf.variables());
      environment.put(ConnectionStore.VARIABLE, connections.directory().toString());
      Map<Path, TestFile> tests = readFiles(connections, environment);
      if (result.errors().isEmpty()) {
        try (CheckDatabase database =
            server.map(url -> onServer(scratch, url)).orElseGet(() -> new CheckDatabase(scratch))) {
          database.migrate();
          AlertConfig alerts = AlertConfig.load(conf.file("worker.yaml"), environment);
          applyTables(database, unusedModels(tests.values(), alerts));
          checkRules(database, alerts);
          runTests(database, tests, environment);
        }
      }
    } catch (SettingException e) {
      error(e.getMessage());
    } finally {
      FileTree.delete(scratch);
    }
    return result;
  }

  private CheckDatabase onServer(Path scratch, URI url) {
    Map<String, String> variables = context.environment();
    return new CheckDatabase(
        scratch,
        url,
        variables.getOrDefault("HOOKLINE_CHECK_USER", "default"),
        variables.getOrDefault("HOOKLINE_CHECK_PASSWORD", ""));
  }

  private ServerFiles servers() {
    Path gateway = conf.file("gateway.yaml");
    return new ServerFiles(
        Files.exists(gateway) ? gateway : conf.file("demo.yaml"),
        conf.file("worker.yaml"),
        conf.file("console.yaml"),
        conf.file("job.yaml"),
        context.dist().resolve("job/flink-jobs.jar"));
  }

  private Map<Path, TestFile> readFiles(
      ConnectionStore connections, Map<String, String> environment) throws IOException {
    FileCheck.warnOfMisnamed(conf.misnamedFiles(), terminal::log);
    FileCheck files =
        FileCheck.run(
            Optional.of(servers()), Optional.of(connections), conf.folders("tables"), environment);
    files.fatal().forEach(this::error);
    files.isolated().forEach(this::error);
    forEachYaml("sources", SampleGateway::described);
    Map<Path, TestFile> tests = new LinkedHashMap<>();
    forEachYaml("tests", file -> tests.put(file, TestFile.read(file)));
    return tests;
  }

  private void forEachYaml(String folder, Consumer<Path> reader) throws IOException {
    Path top = conf.own().resolve(folder);
    if (!Files.isDirectory(top)) {
      return;
    }
    FolderListing.read(List.of(top)).others(FolderListing.YAML).stream()
        .filter(Files::isRegularFile)
        .forEach(
            file ->
                terminal.log(
                    "warning: " + file + " is not checked, because it does not end in .yaml"));
    List<Path> files = new ArrayList<>();
    try (Stream<Path> entries = Files.walk(top.resolve("."), MAX_DEPTH)) {
      for (Path one : entries.map(Path::normalize).filter(Files::isDirectory).sorted().toList()) {
        files.addAll(FolderListing.read(List.of(one)).files(FolderListing.YAML));
      }
    }
    for (Path file : files) {
      try {
        reader.accept(file);
      } catch (SettingException e) {
        error(e.getMessage());
      }
    }
  }

  /**
   * Returns the tables that are a shipped model as it comes, and that nothing names. Creating them
   * would find no error, and would take longer than the tests.
   */
  private Set<String> unusedModels(Collection<TestFile> tests, AlertConfig alerts)
      throws IOException {
    StringBuilder uses = new StringBuilder();
    tests.forEach(test -> uses.append(test.query()));
    List<Path> files = new ArrayList<>(alerts.ruleFiles().active());
    files.addAll(FolderListing.read(conf.folders("tables")).files(FolderListing.YAML + "|sql"));
    Set<String> models = new HashSet<>();
    for (Path file : files) {
      String name = FolderListing.name(file);
      String text = new String(Files.readAllBytes(file), UTF_8);
      String settings = text.replaceAll("(?m)^#.*", "").strip();
      if (Models.ofTables().stream()
          .anyMatch(
              model -> model.table().equals(name) && settings.equals("model: " + model.name()))) {
        models.add(name);
      } else {
        uses.append(name).append(text);
      }
    }
    boolean mayReadAny = Pattern.compile("\\bmerge\\s*\\(|\\bsystem\\.").matcher(uses).find();
    models.removeIf(name -> mayReadAny || uses.indexOf(name) >= 0);
    return models;
  }

  private void applyTables(CheckDatabase database, Set<String> leftOut) throws IOException {
    List<Path> folders = new ArrayList<>();
    for (Path folder : conf.folders("tables")) {
      folders.add(database.redirect(folder, leftOut));
    }
    List<TableNote> notes = new ArrayList<>();
    var unused = UserTableMigrator.withNotes(database.admin, notes::add).apply(folders, "");
    for (TableNote note : notes) {
      if (note.kind() == Kind.WARNING) {
        terminal.log(database.withUsualNames(note.line()));
      } else if (note.kind() == Kind.ERROR) {
        error(database.withUsualNames(note.text()));
      }
    }
  }

  private void checkRules(CheckDatabase database, AlertConfig alerts) throws IOException {
    for (Path file : alerts.ruleFiles().active()) {
      if (file.startsWith(conf.shipped().resolve("rules")) && !conf.own().equals(conf.shipped())) {
        continue; // they are tested with each release
      }
      try {
        Path rule = database.redirect(file.getParent(), Set.of()).resolve(file.getFileName());
        var unused = new RuleQuery(AlertRule.read(rule), alerts, database.reader);
      } catch (RuleException e) {
        error(database.withUsualNames(e.getMessage()));
      }
    }
  }

  private void runTests(
      CheckDatabase database, Map<Path, TestFile> tests, Map<String, String> environment)
      throws IOException {
    ServerFiles files = servers();
    SampleGateway gateway = new SampleGateway(GatewayMain.load(files.gateway(), environment));
    List<URL> jars = new ArrayList<>(List.of(files.jobJar().toUri().toURL()));
    for (Path jar : FolderListing.read(List.of(context.dist().resolve("lib/flink"))).entries()) {
      jars.add(jar.toUri().toURL()); // the job's functions extend Flink's classes
    }
    try (var classes = new URLClassLoader(jars.toArray(URL[]::new), getClass().getClassLoader())) {
      OfflineJob job = ServiceLoader.load(OfflineJob.class, classes).findFirst().orElseThrow();
      TestRunner runner =
          new TestRunner(database, records -> job.run(records, files.job(), environment));
      tests.forEach(
          (file, test) -> {
            List<String> failures;
            try {
              failures = runner.run(test, gateway.accept(file, test.events()));
            } catch (HooklineException e) {
              if (e instanceof ClickHouseException cause && !cause.isRejected()) {
                throw e;
              }
              failures = List.of(e.getMessage());
            }
            report(
                new TestOutcome(
                    conf.own().relativize(file).toString(),
                    failures.stream().map(database::withUsualNames).toList()));
          });
    }
  }

  private void report(TestOutcome test) {
    result.tests().add(test);
    terminal.print((test.failures().isEmpty() ? "ok      " : "FAILED  ") + test.file());
    test.failures().forEach(line -> terminal.print("  " + line));
  }

  private void error(String message) {
    if (Thread.currentThread().isInterrupted()) {
      throw HooklineException.error("interrupted");
    }
    result.errors().add(message);
    terminal.print("error: " + message);
  }
}
