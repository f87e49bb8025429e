package dev.hookline.simulator.acme;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.Webhook;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Six months of an online shop with twelve services. The reviews of {@code payments} got slow ten
 * weeks ago, when its main reviewer left.
 *
 * <p>There is only one history, which is moved by whole weeks. So its story and its ticket keys are
 * the same for everybody. A later end only adds webhooks.
 */
public final class AcmeHistory {

  public static final String ORG = "acme";

  /** The repository with several services. */
  public static final String MONOREPO = "storefront";

  /** A recent ticket with several pull requests. */
  public static final String TICKET = "SHOP-78";

  /** Covers the page's default period and the previous period. */
  static final int WEEKS = 28;

  /** With this seed, no other service's metrics change much by chance. */
  private static final long SEED = 3;

  /**
   * The day from which all ids are derived: the Tuesday of the first week shown. Release 0.1.0 took
   * the Monday. Its histories keep their shorter stocktake, so that the demo can continue them.
   */
  private final LocalDate idDay;

  /** Creates the history as it is first shown on this day, in UTC. */
  public AcmeHistory(LocalDate day) {
    this(day.with(DayOfWeek.TUESDAY).toEpochDay());
  }

  AcmeHistory(long idEpochDay) {
    this.idDay = LocalDate.ofEpochDay(idEpochDay);
  }

  /** Returns the history in which a repository or project has this id, if the demo made that id. */
  public static Optional<AcmeHistory> ofRepository(long id) {
    long day = SimulatedOrganisation.ownerOf(id);
    return day > 0 && day < 100_000 ? Optional.of(new AcmeHistory(day)) : Optional.empty();
  }

  /** Returns the webhooks before a moment, oldest first. */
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
        .schedule(Duration.ofDays(idDay.equals(monday) ? 0 : 14));
    while (scheduler.runNext()) {
      // Each step sends its webhooks.
    }
    return webhooks;
  }

  /** Leaves out what a later webhook repeats, because each webhook makes the demo slower. */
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
