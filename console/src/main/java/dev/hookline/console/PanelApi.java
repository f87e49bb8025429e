package dev.hookline.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.panels.ConfiguredSources;
import dev.hookline.panels.EventLog;
import dev.hookline.panels.OrganisationReader;
import dev.hookline.panels.Panel;
import dev.hookline.panels.ParameterException;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.panels.ResultTable;
import dev.hookline.panels.TableSummary;
import dev.hookline.panels.TableSummaryReader;
import dev.hookline.reports.panel.ExplanationResult;
import dev.hookline.reports.panel.KnownNames;
import dev.hookline.reports.panel.PanelFilter;
import dev.hookline.reports.panel.PanelReader;
import dev.hookline.reports.panel.PanelResult;
import dev.hookline.reports.panel.Panels;
import dev.hookline.reports.search.Search;
import dev.hookline.reports.search.SearchResult;
import dev.hookline.reports.setup.Assumptions;
import dev.hookline.reports.setup.Setup;
import dev.hookline.reports.trace.ChangeState;
import dev.hookline.reports.trace.TracePage;
import dev.hookline.reports.trace.TraceReader;
import io.javalin.http.ForbiddenResponse;
import io.javalin.http.NotFoundResponse;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The API's endpoints that read ClickHouse. Each takes the request's query parameters. */
final class PanelApi {
  static final Map<String, BiFunction<TraceReader, String, Optional<?>>> TRACE_PAGES =
      Map.of(
          "change",
          TraceReader::change,
          "deployment",
          TraceReader::deployment,
          "event",
          TraceReader::event,
          "incident",
          TraceReader::incident,
          "issue",
          TraceReader::issue);

  private static final int MAX_CANDIDATES = 200;

  private final PeopleVisibility people;
  private final KnownNames names;
  private final PanelReader reader;

  PanelApi(ClickHouseClient clickhouse, PeopleVisibility people) {
    this.people = people;
    this.names = new KnownNames(clickhouse);
    this.reader = new PanelReader(clickhouse, people);
  }

  /**
   * What the filters offer.
   *
   * @param org the requested organisation; by default the first with events, or else the first that
   *     has more than the demo's secret
   * @param eventsOnly whether it has sources, and none of them feeds the delivery metrics
   * @param orgs the organisations that have events or wait for their first delivery
   */
  record Choices(
      String org,
      boolean hasEvents,
      boolean eventsOnly,
      Set<String> orgs,
      Set<String> teams,
      Set<String> repos,
      Set<String> services) {}

  /** A panel's rows, and the filter in words. */
  record PanelAnswer(String filter, PanelResult table) {}

  /** A search result, and the tag that the page shows for each state of a change. */
  record SearchAnswer(
      @JsonUnwrapped SearchResult result, Map<ChangeState, TracePage.Status> tags) {}

  Choices choices(Map<String, String> parameters, ConfiguredSources configured) {
    Set<String> withEvents = names.organisations();
    Set<String> orgs = new TreeSet<>(withEvents);
    for (String org : configured.read().keySet()) {
      if (withEvents.isEmpty()
          || !configured.connected(org).isEmpty()
          || org.equals(parameters.get("org"))) {
        orgs.add(org);
      }
    }
    List<String> connected =
        orgs.stream().filter(name -> !configured.connected(name).isEmpty()).toList();
    String first =
        Stream.of(withEvents, connected, orgs).flatMap(Collection::stream).findFirst().orElse("");
    String org = parameters.getOrDefault("org", first);
    Set<String> sources = new TreeSet<>(new OrganisationReader(names.clickhouse()).sources(org));
    sources.addAll(configured.connected(org));
    return new Choices(
        org,
        withEvents.contains(org),
        !sources.isEmpty() && sources.stream().noneMatch(Setup::feedsMetrics),
        orgs,
        names.teams(org),
        names.repositories(org).keySet(),
        names.services(org));
  }

  Setup setup(Map<String, String> parameters, Map<String, Set<String>> configured) {
    String org = required(parameters, "org");
    return Setup.read(names.clickhouse(), org, configured.getOrDefault(org, Set.of()));
  }

  Assumptions assumptions(Map<String, String> parameters) {
    PanelFilter filter = PanelFilter.parse(parameters, names, Instant.now());
    return Assumptions.read(names.clickhouse(), filter, people);
  }

  PanelAnswer panel(Map<String, String> parameters) {
    Panel panel = named(parameters, Panels.all());
    PanelFilter filter = PanelFilter.parse(parameters, names, Instant.now());
    return new PanelAnswer(filter.toString(), reader.panelWithWarnings(panel, filter));
  }

  ExplanationResult explain(Map<String, String> parameters) {
    return reader.explain(
        named(parameters, Panels.explanations()),
        PanelFilter.parse(parameters, names, Instant.now()),
        parameters.getOrDefault("series", ""),
        MAX_CANDIDATES);
  }

  SearchAnswer search(Map<String, String> parameters) {
    Instant now = Instant.now();
    PanelFilter filter = PanelFilter.parse(parameters, names, now);
    String text = parameters.getOrDefault("q", "");
    return new SearchAnswer(
        Search.find(names.clickhouse(), filter.org(), text, filter.zone(), now),
        Stream.of(ChangeState.values())
            .collect(Collectors.toMap(state -> state, ChangeState::tag)));
  }

  ResultTable events(Map<String, String> parameters) {
    return reader.events(
        PanelFilter.parse(parameters, names, Instant.now()), required(parameters, "entity"));
  }

  ResultTable latestEvents(Map<String, String> parameters) {
    PanelFilter filter = PanelFilter.parse(parameters, names, Instant.now());
    return new EventLog(names.clickhouse(), filter.org())
        .latest(
            filter.range(),
            parameters.getOrDefault("source", ""),
            parameters.getOrDefault("type", ""),
            people);
  }

  List<TableSummary> tables(Map<String, String> parameters) {
    return new TableSummaryReader(names.clickhouse()).read(required(parameters, "org"));
  }

  /** Reads the page of one of the {@link #TRACE_PAGES}. */
  Object trace(String kind, Map<String, String> parameters) {
    Instant now = Instant.now();
    PanelFilter filter = PanelFilter.parse(parameters, names, now);
    TraceReader pages =
        new TraceReader(names.clickhouse(), filter.org(), people, filter.zone(), now);
    return TRACE_PAGES
        .get(kind)
        .apply(pages, required(parameters, "id"))
        .orElseThrow(
            () ->
                new NotFoundResponse(
                    "The organisation %s has no such %s. The link may be incomplete or outdated. Try the search."
                        .formatted(filter.org(), kind)));
  }

  String payload(Map<String, String> parameters) {
    if (people == PeopleVisibility.HIDDEN) {
      throw new ForbiddenResponse(
          "Payloads are hidden. They need 'people: visible' in the console's settings,"
              + " or a user in its 'signOn.peopleGroup'.");
    }
    return new EventLog(names.clickhouse(), required(parameters, "org"))
        .payload(required(parameters, "source"), required(parameters, "event"))
        .orElseThrow(
            () ->
                new NotFoundResponse(
                    "There is no such event, or its payload has expired, was erased or is over 1 MiB."));
  }

  private static <T> T named(Map<String, String> parameters, Map<String, T> known) {
    return known.get(
        ParameterException.requireKnown("name", required(parameters, "name"), known.keySet()));
  }

  private static String required(Map<String, String> parameters, String name) {
    String value = parameters.getOrDefault(name, "");
    if (value.isEmpty()) {
      throw new ParameterException(name + " is missing; add it to the address");
    }
    return value;
  }
}
