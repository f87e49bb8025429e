package dev.hookline.reports.setup;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.Numbers;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.reports.setup.Evidence.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/** Turns the evidence into catalog entries, and ranks them. */
final class Candidates {

  /**
   * A possible entry.
   *
   * @param repositories those that it is about; empty for the whole organisation
   */
  record Candidate(
      String title,
      Likelihood likelihood,
      long count,
      String lastDay,
      Set<String> repositories,
      CatalogEdit edit) {}

  /**
   * What rows of several repositories have in common.
   *
   * @param before the words of the title before the count
   * @param after the words after its noun
   */
  private record Entry(
      Likelihood likelihood, String before, String noun, String after, ObjectNode rule) {}

  /** So that many workflows do not push the incidents off the list. */
  private static final int MAX_OF_A_KIND = 3;

  private final Evidence evidence;
  private final ObjectNode present;
  private final Catalog catalog;
  private final Set<String> deploying;
  private final Set<String> production;
  private final boolean hasIncidents;

  Candidates(Evidence evidence, ObjectNode present) {
    this.evidence = evidence;
    this.present = present;
    this.catalog = CatalogEdit.catalog(present);
    this.deploying = evidence.deployingRepositories();
    this.production = evidence.productionEnvironments();
    this.hasIncidents = evidence.hasIncidents();
  }

  /** Returns the candidates, the likeliest first. */
  List<Candidate> ranked() {
    List<Candidate> all = new ArrayList<>();
    all.addAll(best(evidence.environments(), this::environment));
    all.addAll(best(evidence.jobs(), this::workflow));
    all.addAll(best(evidence.workflows(), this::workflow));
    all.addAll(best(evidence.releases(), this::release));
    all.addAll(best(evidence.tags(), this::tag));
    all.addAll(best(evidence.issues(), this::incident));
    all.sort(order());
    return all;
  }

  private static Comparator<Candidate> order() {
    return Comparator.comparing(Candidate::likelihood).thenComparingLong(one -> -one.count());
  }

  private List<Candidate> best(List<Row> rows, Function<Row, Entry> entryOf) {
    Map<Entry, List<Row>> groups = new LinkedHashMap<>();
    for (Row row : rows) {
      Entry entry = entryOf.apply(row);
      if (entry.likelihood() != Likelihood.NONE) {
        groups.computeIfAbsent(entry, unused -> new ArrayList<>()).add(row);
      }
    }
    return groups.entrySet().stream()
        .sorted(
            Comparator.comparing((Map.Entry<Entry, List<Row>> one) -> one.getKey().likelihood())
                .thenComparingLong(one -> -count(one.getKey(), one.getValue())))
        .limit(MAX_OF_A_KIND)
        .map(one -> candidate(one.getKey(), one.getValue()))
        .toList();
  }

  private static long count(Entry entry, List<Row> rows) {
    return rows.stream().mapToLong(entry.rule().has("branch") ? Row::onBranch : Row::count).sum();
  }

  private Candidate candidate(Entry entry, List<Row> rows) {
    Set<String> repositories = new TreeSet<>();
    rows.forEach(row -> repositories.add(row.repository()));
    Row first = rows.get(0);
    CatalogEdit edit;
    if (entry.rule().has("by")) {
      edit = CatalogEdit.addRule(present, entry.rule(), repositories, deploying);
    } else if (first.detail().isEmpty()) {
      edit = CatalogEdit.addEnvironment(present, first.name(), production);
    } else {
      edit = CatalogEdit.addIncidents(present, first.detail(), first.name());
    }
    long count = count(entry, rows);
    String noun = entry.noun() + (count == 1 ? "" : "s");
    return new Candidate(
        entry.before() + Numbers.count((double) count) + " " + noun + entry.after(),
        entry.likelihood(),
        count,
        rows.stream().map(Row::lastDay).max(String::compareTo).orElseThrow(),
        repositories.contains("") ? Set.of() : repositories,
        edit);
  }

  private Entry workflow(Row row) {
    ObjectNode rule = rule("workflow").put("name", row.name());
    String subject = "Workflow " + row.name();
    Likelihood likelihood = Likelihood.ofWorkflow(row.name());
    if (!row.detail().isEmpty()) {
      rule.put("job", row.detail());
      subject = "Job " + row.detail() + " of workflow " + row.name();
      likelihood = Likelihood.ofJob(row.name(), row.detail());
    }
    // Otherwise tags or release branches start it, and a few manual runs must not hide those.
    boolean isOnBranch = row.onBranch() * 5 >= row.count();
    if (isOnBranch) {
      rule.put("branch", row.branch());
    }
    if (row.name().isBlank() || (!isOnBranch && likelihood == Likelihood.UNKNOWN)) {
      likelihood = Likelihood.NONE;
    }
    return new Entry(
        inRepository(row, likelihood, Catalog.By.WORKFLOW, old -> old.name().equals(row.name())),
        subject + " succeeded ",
        "time",
        isOnBranch ? " on " + row.branch() : "",
        rule);
  }

  private Entry release(Row row) {
    Likelihood likelihood = inRepository(row, Likelihood.MEDIUM, Catalog.By.RELEASE, old -> true);
    return new Entry(likelihood, "", "published release", "", rule("release"));
  }

  private Entry tag(Row row) {
    String pattern = row.name().isEmpty() && row.example().contains(".") ? "*.*" : row.name() + "*";
    boolean isUnfit = row.count() < 2 || Likelihood.ofEnvironment(row.name()) == Likelihood.NONE;
    return new Entry(
        inRepository(
            row,
            isUnfit ? Likelihood.NONE : Likelihood.LOW,
            Catalog.By.TAG,
            old -> old.pattern().isEmpty() || old.pattern().equals(pattern)),
        "",
        "tag",
        " match " + pattern,
        rule("tag").put("pattern", pattern));
  }

  private Entry environment(Row row) {
    Likelihood likelihood = Likelihood.ofEnvironment(row.name());
    if (row.name().isEmpty() || catalog.production().contains(lower(row.name()))) {
      likelihood = Likelihood.NONE;
    }
    return new Entry(
        likelihood,
        "Environment " + row.name() + " had ",
        "deployment",
        ", but is not production",
        JsonNodeFactory.instance.objectNode());
  }

  private Entry incident(Row row) {
    boolean isLabel = row.detail().equals("labels");
    List<String> listed = isLabel ? catalog.incidents().labels() : catalog.incidents().types();
    Likelihood likelihood = Likelihood.ofIssue(row.name());
    if (listed.contains(lower(row.name())) || (hasIncidents && likelihood == Likelihood.UNKNOWN)) {
      likelihood = Likelihood.NONE;
    }
    return new Entry(
        likelihood,
        (isLabel ? "Label " : "Issue type ") + row.name() + " could mark ",
        "incident",
        "",
        JsonNodeFactory.instance.objectNode());
  }

  /** Drops what a rule of the repository names already. */
  private Likelihood inRepository(
      Row row, Likelihood likelihood, Catalog.By by, Predicate<Catalog.Rule> isSame) {
    if (row.repository().isEmpty()
        || catalog.rulesFor(row.repository()).stream()
            .anyMatch(rule -> rule.by() == by && isSame.test(rule))) {
      return Likelihood.NONE;
    }
    return deploying.contains(row.repository()) ? likelihood.lower() : likelihood;
  }

  private static ObjectNode rule(String by) {
    return JsonNodeFactory.instance.objectNode().put("by", by);
  }

  private static String lower(String name) {
    return name.toLowerCase(Locale.ROOT);
  }
}
