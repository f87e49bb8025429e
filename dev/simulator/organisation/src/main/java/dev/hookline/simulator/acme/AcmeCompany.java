package dev.hookline.simulator.acme;

import dev.hookline.simulator.organisation.JiraProject;
import dev.hookline.simulator.organisation.Scheduler;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.User;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The people, bots and services. */
final class AcmeCompany {

  private static final Map<String, String> TEAMS =
      Map.of(
          "shop", "maya jonas aisha diego hannah kenji",
          "finance", "priya tomas lena omar felix",
          "discovery", "sofia wei noah amara",
          "logistics", "ingrid mateo yusuf chloe ravi");

  /**
   * Name, team, Jira project (or - for GitHub's issues), language, tasks a week, working hours from
   * a merge to its deployment. Then the parts that its titles speak of.
   */
  private static final String SERVICES =
      """
      web shop SHOP tsx 3.0 2: product page, home page, size guide, wish list, order history, \
      account menu, review form, store finder, image gallery
      cart shop SHOP tsx 2.0 2: mini cart, cart page, voucher field, quantity picker, \
      saved items list, delivery estimate, cart summary
      checkout shop SHOP tsx 2.2 3: address form, payment step, order summary, guest checkout, \
      delivery picker, confirmation page, pickup point map
      payments finance PAY java 2.2 3: refund API, card vault, payout job, 3-D Secure callback, \
      chargeback import, capture queue, settlement report, SEPA export
      invoices finance INV java 1.4 10: PDF renderer, VAT lookup, credit note API, reminder job, \
      ledger export, invoice archive
      fraud finance RISK py 1.4 2: risk scorer, block list, velocity check, manual review queue, \
      device lookup, address check
      search discovery FIND java 2.2 2: indexer, autocomplete API, synonym import, facet query, \
      spell checker, ranking job, query parser
      products discovery PIM go 1.8 3: price import, image resizer, category API, supplier feed, \
      variant lookup, translation job
      recommendations discovery - py 1.4 3: training job, similar items API, click collector, \
      bestseller feed, feature store, bundle ranker
      shipping logistics SHIP go 2.0 3: label printer, tracking import, rate lookup, returns API, \
      customs export, carrier callback, pickup scheduler
      warehouse logistics WMS java 1.8 23: stock sync, pick list API, barcode lookup, \
      reservation job, inbound feed, inventory report
      notifications logistics - go 1.4 2: email sender, SMS gateway, push queue, template renderer, \
      bounce import, unsubscribe API
      """;

  final Scheduler time;
  final User dependabot;
  final List<User> agents;
  final Map<String, AcmeService> services = new LinkedHashMap<>();

  private final SimulatedOrganisation organisation;
  private final Map<String, List<User>> teams = new HashMap<>();
  private final Map<String, SimulatedRepository> repositories = new HashMap<>();
  private final Map<String, JiraProject> projects = new HashMap<>();

  AcmeCompany(SimulatedOrganisation organisation, Scheduler time) {
    this.organisation = organisation;
    this.time = time;
    this.dependabot = organisation.bot("dependabot[bot]");
    this.agents = List.of(organisation.bot("Copilot"), organisation.bot("claude[bot]"));
    SERVICES.lines().forEach(this::addService);
  }

  AcmeService service(String name) {
    return Objects.requireNonNull(services.get(name), name);
  }

  private void addService(String line) {
    String[] halves = line.split(": ", 2);
    String[] cells = halves[0].split(" ", -1);
    String repository = cells[1].equals("shop") ? AcmeHistory.MONOREPO : cells[0];
    AcmeService.Profile profile =
        new AcmeService.Profile(
            cells[0],
            cells[3],
            Double.parseDouble(cells[4]),
            Integer.parseInt(cells[5]),
            List.of(halves[1].split(", ", -1)));
    services.put(
        profile.name(),
        new AcmeService(
            profile,
            time,
            repositories.computeIfAbsent(repository, organisation::repository),
            cells[2].equals("-")
                ? null
                : projects.computeIfAbsent(cells[2], organisation::jiraProject),
            teams.computeIfAbsent(cells[1], this::hire)));
  }

  private List<User> hire(String team) {
    String logins = Objects.requireNonNull(TEAMS.get(team), team);
    return new ArrayList<>(Stream.of(logins.split(" ", -1)).map(organisation::user).toList());
  }
}
