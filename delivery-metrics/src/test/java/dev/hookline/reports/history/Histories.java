package dev.hookline.reports.history;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** The collection of all test histories, keyed by a description of what each one shows. */
final class Histories {

  private final Map<String, GoldenHistory> byName = new LinkedHashMap<>();

  static Map<String, GoldenHistory> all() {
    Histories histories = new Histories();
    DeploymentHistories.addTo(histories);
    PullRequestHistories.addTo(histories);
    ReviewTileHistories.addTo(histories);
    IssueHistories.addTo(histories);
    PeriodHistories.addTo(histories);
    PayloadHistories.addTo(histories);
    GitLabHistories.addTo(histories);
    PagerDutyHistories.addTo(histories);
    AlertmanagerHistories.addTo(histories);
    OwnershipHistories.addTo(histories);
    return histories.byName;
  }

  /** Adds a history by playing the story in a new organisation. */
  void add(String name, Consumer<GoldenHistory> story) {
    int id = byName.size() + 1;
    GoldenHistory history = new GoldenHistory("company" + id, id);
    story.accept(history);
    if (byName.put(name, history) != null) {
      throw new IllegalArgumentException("two histories are called " + name);
    }
  }
}
