package dev.hookline.simulator.acme;

import dev.hookline.simulator.organisation.JiraProject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The subject of a piece of simulated work, which provides the titles of its ticket and its pull
 * requests.
 *
 * @param type the ticket's type: {@code Story}, {@code Bug} or {@code Task}
 * @param changes the title of each pull request
 * @param part the part of the service that changes
 */
record WorkTopic(String type, String summary, List<String> changes, String part) {

  /**
   * One topic per line, with the ticket's type, its summary, and the titles of its pull requests.
   * The asterisk is replaced with the name of a part of the service.
   */
  private static final String FRONTEND =
      """
      Bug | The * overflows on small phones | Let the * wrap on narrow screens
      Bug | The * flickers while it loads | Reserve space for the *
      Bug | The * is blank in Safari 16 | Fix the * in older Safari
      Bug | The * shows prices in the wrong currency | Pass the shop's currency to the *
      Bug | The back button resets the * | Keep the state of the * in the URL
      Bug | Screen readers skip the * | Add labels to the *
      Bug | Long product names break the * | Truncate long names in the *
      Story | Offer the * in Dutch | Extract the texts of the * | Add Dutch texts to the *
      Story | Dark mode for the * | Use theme colours in the *
      Story | Redesign the * | Add the new * behind a flag | Switch on the new *
      Story | Make the * usable by keyboard | Fix the focus order in the *
      Story | Show loyalty points in the * | Add loyalty points to the *
      Story | Measure where customers leave the * | Send analytics events from the *
      Story | Try a shorter * | Add an A/B test for the *
      Story | Explain errors in the * | Show clearer error messages in the *
      Task | Load the * faster | Lazy-load the *
      Task | Move the * to the design system | Use the shared buttons in the *
      Task | Cover the * with browser tests | Add browser tests for the *
      """;

  private static final String BACKEND =
      """
      Bug | The * times out at peak hours | Add an index for the *
      Bug | The * handles some requests twice | Make the * idempotent
      Bug | The * fails on names with accents | Use UTF-8 throughout the *
      Bug | The * runs out of memory | Stream large results in the *
      Bug | The * is an hour off after the clock change | Use UTC in the *
      Bug | The * logs email addresses | Mask personal data in the logs of the *
      Bug | The * hides upstream errors | Report upstream errors from the *
      Story | Support Switzerland in the * | Add Swiss settings to the * | Enable the * for Switzerland
      Story | Support marketplace sellers in the * | Add a seller id to the * | Backfill seller ids for the *
      Story | Show support staff the status of the * | Add a status endpoint for the *
      Story | Keep an audit trail of the * | Write audit records in the *
      Story | Support business customers in the * | Handle company accounts in the *
      Story | Configure the * for each country | Read country settings in the *
      Task | Alert when the * is slow | Export latency metrics from the *
      Task | Prepare the * for the sale season | Cache lookups in the *
      Task | Let the * survive short outages | Retry with backoff in the *
      Task | Retire version 1 of the * | Remove the old code path of the *
      Task | Rotate the credentials of the * | Read the secrets of the * from the vault
      Task | Fix the flaky tests of the * | Use a fixed clock in the tests of the *
      """;

  /**
   * The epics, each as its title followed by keywords. A ticket belongs to the first epic that has
   * a keyword in the ticket's summary. {@link Noise} creates the epics in Jira.
   */
  static final List<String> EPICS =
      List.of(
          "Sell in more countries | Dutch | Switzerland | each country | currency",
          "Marketplace and business customers | marketplace | business | loyalty",
          "New storefront | Redesign | Dark mode | design system | keyboard | Screen readers",
          "Ready for the sale season | sale season | peak hours | outages | faster | is slow",
          "Pass the security audit | audit trail | credentials | email addresses");

  /** Returns the epic of the ticket; null if it has none. */
  JiraProject.@Nullable Parent epic() {
    for (int i = 0; i < EPICS.size(); i++) {
      List<String> cells = List.of(EPICS.get(i).split(" \\| ", -1));
      if (cells.stream().skip(1).anyMatch(summary::contains)) {
        return new JiraProject.Parent("PLAN-" + (i + 1), cells.get(0));
      }
    }
    return null;
  }

  /** Returns all topics for a service, by combining each template line with each of its parts. */
  static List<WorkTopic> allOf(ServiceProfile service) {
    List<WorkTopic> topics = new ArrayList<>();
    for (String part : service.parts()) {
      String lines = (service.isInMonorepo() ? FRONTEND : BACKEND).replace("*", part);
      lines.lines().forEach(line -> topics.add(parse(line, part)));
    }
    return topics;
  }

  static WorkTopic parse(String line, String part) {
    List<String> cells = List.of(line.split(" \\| ", -1));
    return new WorkTopic(cells.get(0), cells.get(1), cells.subList(2, cells.size()), part);
  }

  /** Turns a text into a name for a branch or a file. */
  static String slug(String text) {
    return text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("-$", "");
  }
}
