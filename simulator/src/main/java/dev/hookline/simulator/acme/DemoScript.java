package dev.hookline.simulator.acme;

import static java.util.Objects.requireNonNull;

import dev.hookline.simulator.organisation.User;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Sets up the demo's teams and services, and schedules its outages and the events of its story. */
final class DemoScript {

  /**
   * The week in which the main reviewer of {@code payments} leaves. More than half of the web
   * page's default period lies after that week, so that the slow reviews change the median wait.
   */
  private static final int LAST_WEEK_OF_REVIEWER = AcmeHistory.WEEKS - 11;

  private static final Map<String, String> TEAMS =
      Map.of(
          "shop", "maya jonas aisha diego hannah kenji",
          "finance", "priya tomas lena omar felix",
          "discovery", "sofia wei noah amara",
          "logistics", "ingrid mateo yusuf chloe ravi");

  /** One line for each service, as {@link ServiceProfile#parse} reads it. */
  private static final String SERVICES =
      """
      web storefront shop SHOP tsx 3.0 2: product page, home page, size guide, wish list, order history, \
      account menu, review form, store finder, image gallery
      cart storefront shop SHOP tsx 2.0 2: mini cart, cart page, voucher field, quantity picker, \
      saved items list, delivery estimate, cart summary
      checkout storefront shop SHOP tsx 2.2 3: address form, payment step, order summary, guest checkout, \
      delivery picker, confirmation page, pickup point map
      payments payments finance PAY java 2.2 3: refund API, card vault, payout job, 3-D Secure callback, \
      chargeback import, capture queue, settlement report, SEPA export
      invoices invoices finance INV java 1.4 10: PDF renderer, VAT lookup, credit note API, reminder job, \
      ledger export, invoice archive
      fraud fraud finance RISK py 1.4 2: risk scorer, block list, velocity check, manual review queue, \
      device lookup, address check
      search search discovery FIND java 2.2 2: indexer, autocomplete API, synonym import, facet query, \
      spell checker, ranking job, query parser
      products products discovery PIM go 1.8 3: price import, image resizer, category API, supplier feed, \
      variant lookup, translation job
      recommendations recommendations discovery - py 1.4 3: training job, similar items API, click collector, \
      bestseller feed, feature store, bundle ranker
      shipping shipping logistics SHIP go 2.0 3: label printer, tracking import, rate lookup, returns API, \
      customs export, carrier callback, pickup scheduler
      warehouse warehouse logistics WMS java 1.8 23: stock sync, pick list API, barcode lookup, \
      reservation job, inbound feed, inventory report
      notifications notifications logistics - go 1.4 2: email sender, SMS gateway, push queue, template renderer, \
      bounce import, unsubscribe API
      """;

  /**
   * One outage per line, with the columns week, service, recovery, cause, symptom and fix. Each
   * listed service fails once per quarter, which keeps its failure rate steady and the attention on
   * the slow reviews of {@code payments}.
   */
  private static final String OUTAGES =
      """
      5 | shipping | HOTFIX | Switch to version 3 of the carrier's API | No labels for parcels to Austria | Send the country code to the carrier
      7 | checkout | ROLLBACK | Validate postcodes in the address form | Customers in Ireland cannot order | Accept Irish postcodes
      10 | search | REVERT | Boost products that are in stock | Search finds nothing for two-word queries | -
      12 | products | HOTFIX | Import prices in parallel | Sale prices are missing on product pages | Keep the order of price updates
      18 | products | HOTFIX | Serve images as AVIF | Product images are missing on older iPhones | Fall back to JPEG
      22 | checkout | ROLLBACK | Preselect the last payment method | The pay button does nothing for guests | Handle guests without a saved payment method
      25 | search | REVERT | Shrink the query cache | Search takes over five seconds | -
      27 | shipping | HOTFIX | Batch the tracking updates | Tracking pages show yesterday's status | Flush the last batch of tracking updates
      """;

  private final AcmeCompany company;
  private final Scheduler scheduler;
  private final Instant start;

  DemoScript(AcmeCompany company, Instant start) {
    this.company = company;
    this.scheduler = company.scheduler;
    this.start = start;
  }

  /** Adds the services to the company, and schedules everything that happens. */
  void schedule() {
    SERVICES.lines().map(ServiceProfile::parse).forEach(this::addService);
    company.scheduleWork();
    OUTAGES.lines().forEach(this::scheduleOutage);
    scheduleSlowReviews();
    scheduleExampleTicket();
    scheduleFreeze();
    Instant cleanup = start.plus(Duration.ofDays(7L * AcmeHistory.WEEKS - 3));
    new Noise(company.service("web")).schedule(start, cleanup);
  }

  private void addService(ServiceProfile profile) {
    String logins = requireNonNull(TEAMS.get(profile.team()), profile.team());
    company.addService(profile, List.of(logins.split(" ", -1)));
  }

  private void scheduleOutage(String line) {
    String[] cells = line.split(" \\| ", -1);
    Outage outage =
        new Outage(
            company.service(cells[1]),
            Outage.Recovery.valueOf(cells[2]),
            new Outage.Titles(cells[3], cells[4], cells[5]));
    scheduler.at(morningOf(Integer.parseInt(cells[0]), 1 + scheduler.randomInt(3)), outage::start);
  }

  /**
   * Schedules the demo's story: Priya, who reviews nearly all changes to {@code payments}, leaves,
   * and the reviews become slow because her successor Tomas has little time.
   */
  private void scheduleSlowReviews() {
    AcmeService payments = company.service("payments");
    User priya = payments.team.get(0);
    User tomas = payments.team.get(1);
    payments.codeOwner = priya;
    scheduleTicket(
        morningOf(LAST_WEEK_OF_REVIEWER, 1),
        "Task | Priya leaves on Friday: hand over the reviews of payments"
            + " | Make Tomas the only code owner, as Priya leaves",
        List.of(payments),
        priya);
    scheduler.at(
        morningOf(LAST_WEEK_OF_REVIEWER, 5),
        at -> {
          payments.team.remove(priya);
          payments.codeOwner = tomas;
          payments.pickupTime = Duration.ofHours(42);
        });
  }

  /** Schedules the work on the example ticket, {@link AcmeHistory#TICKET}. */
  private void scheduleExampleTicket() {
    List<AcmeService> services = company.pricingUsers();
    scheduleTicket(
        morningOf(AcmeHistory.WEEKS - 2, 3),
        "Story | Let customers pay with gift cards | Subtract gift cards from the order total"
            + " | Show the remaining balance of a gift card",
        services,
        services.get(0).team.get(0));
  }

  /**
   * Schedules a deployment freeze of {@code warehouse} for a stocktake. It lasts through the week
   * of the demo's first run, so that the service appears stalled on any day of that week.
   */
  private void scheduleFreeze() {
    AcmeService warehouse = company.service("warehouse");
    Instant from = morningOf(AcmeHistory.WEEKS - 1, 1);
    Instant until = morningOf(AcmeHistory.WEEKS + 1, 0);
    scheduler.at(from.minus(Duration.ofDays(14)), at -> warehouse.deployer.freezeUntil(until));
    scheduleTicket(
        from,
        "Story | Count stock by scanner, to go live after the stocktake | Add scanner counts to the stock sync",
        List.of(warehouse),
        warehouse.team.get(0));
  }

  private void scheduleTicket(Instant at, String topic, List<AcmeService> services, User author) {
    WorkItem item = new WorkItem(WorkTopic.parse(topic, "settings"), services, author);
    scheduler.at(at, item::createTicket);
    scheduler.afterWork(at, Duration.ofHours(2), item::start);
  }

  /** Returns a random time from 09:00 to 11:00. Weeks count from 0, and day 0 is Monday. */
  private Instant morningOf(int week, int day) {
    Instant midnight = start.plus(Duration.ofDays(7L * week + day));
    return midnight.plusSeconds(9 * 3600 + scheduler.randomInt(7200));
  }
}
