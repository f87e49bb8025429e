package dev.hookline.simulator.acme;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.Webhook;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Generates the demo's webhooks, which cover six months of an online shop with twelve services. In
 * its story, the reviews of {@code payments} became slow ten weeks ago, when the main reviewer
 * left.
 *
 * <p>The history is always the same, and is only shifted by whole weeks to end in the present, so
 * everybody sees the same story and the same ticket keys. A later end time only appends webhooks.
 */
public final class AcmeHistory {

  public static final String ORG = "acme";

  /** The repository with several services. */
  public static final String MONOREPO = "storefront";

  /** The key of a recent ticket that has several pull requests. */
  public static final String TICKET = "SHOP-78";

  /**
   * The number of weeks that the history goes back. It is long enough for the web page's default
   * period and the period before it.
   */
  static final int WEEKS = 28;

  /**
   * The random seed. It was chosen so that no service's metrics shift noticeably by chance, which
   * would distract from the demo's story.
   */
  private static final long SEED = 3;

  /** The date from which all ids are derived: the Tuesday of the week of the demo's first run. */
  private final LocalDate idDay;

  /** Creates the history for a demo that runs for the first time on the given day, in UTC. */
  public AcmeHistory(LocalDate day) {
    idDay = day.with(DayOfWeek.TUESDAY);
  }

  /**
   * Returns the history to which a repository or project id belongs, or empty if the demo did not
   * generate that id.
   */
  public static Optional<AcmeHistory> ofRepository(long id) {
    long day = SimulatedOrganisation.ownerOf(id);
    return day > 0 && day < 100_000 && LocalDate.ofEpochDay(day).getDayOfWeek() == DayOfWeek.TUESDAY
        ? Optional.of(new AcmeHistory(LocalDate.ofEpochDay(day)))
        : Optional.empty();
  }

  /** Returns all webhooks before the given time, oldest first. */
  public List<Webhook> until(Instant end) {
    List<Webhook> webhooks = new ArrayList<>();
    Scheduler scheduler = new Scheduler(SEED, end);
    SimulatedOrganisation organisation =
        new SimulatedOrganisation(
            ORG,
            idDay.toEpochDay(),
            webhook -> {
              if (isNeeded(webhook)) {
                webhooks.add(webhook);
              }
            });
    LocalDate monday = idDay.with(DayOfWeek.MONDAY);
    Instant start = monday.minusWeeks(WEEKS).atStartOfDay(ZoneOffset.UTC).toInstant();
    new DemoScript(new AcmeCompany(organisation, scheduler, Practices.DEMO, start), start)
        .schedule();
    while (scheduler.runNext()) {
      // Each step sends its webhooks.
    }
    return webhooks;
  }

  /**
   * Returns whether the demo needs to send a webhook. To keep the demo fast, it omits those that
   * add little, such as pushes to feature branches and the starts of CI runs.
   */
  private static boolean isNeeded(Webhook webhook) {
    return switch (webhook.eventType()) {
      case "deployment" -> false;
      case "push" -> contains(webhook, "\"refs/heads/main\"");
      case "pull_request" -> !contains(webhook, "\"synchronize\"");
      case "workflow_run", "workflow_job" -> contains(webhook, "\"action\":\"completed\"");
      case "jira:issue_updated" -> !contains(webhook, "\"issue_assigned\"");
      default -> true;
    };
  }

  private static boolean contains(Webhook webhook, String text) {
    return new String(webhook.body(), UTF_8).contains(text);
  }
}
