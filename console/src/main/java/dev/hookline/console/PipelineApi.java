package dev.hookline.console;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.panels.ApiRequest;
import dev.hookline.panels.ConfiguredSourceReader;
import dev.hookline.panels.EventLog;
import dev.hookline.panels.OrganisationReader;
import dev.hookline.panels.Panel;
import dev.hookline.panels.PanelHeader;
import dev.hookline.panels.PanelParser;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.panels.ResultTable;
import dev.hookline.panels.SourceSummary;
import dev.hookline.panels.SourceSummaryReader;
import dev.hookline.panels.SqlEditor;
import dev.hookline.panels.TableSummary;
import dev.hookline.panels.TableSummaryReader;
import dev.hookline.panels.TimeRange;
import io.javalin.http.ForbiddenResponse;
import io.javalin.http.NotFoundResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The console's built-in endpoints that query ClickHouse, for the Pipeline page and the event log.
 */
public final class PipelineApi {
  /** One more than the page shows, so that it can tell whether there is more. */
  private static final int PREVIEW_CHARACTERS = 20_001;

  private static final int MAX_DELIVERIES = 20;
  private static final Map<String, Panel> PANELS =
      PanelParser.inDisplayOrder(PanelParser.pipelinePanels());

  /**
   * The options of the page's organisation selector.
   *
   * @param org the selected organisation; by default the first that has events, or else the first
   *     that has a secret other than the demo's
   * @param orgs the organisations that have events or are waiting for their first delivery
   */
  public record OrganisationChoices(String org, boolean hasEvents, Set<String> orgs) {}

  /**
   * The response of {@code /api/panel}: a description of the applied filter, the panel's rows, and
   * its query for the SQL editor.
   */
  record PanelAnswer(String filter, ResultTable table, String sql) {}

  private PipelineApi() {}

  static Map<String, Function<ApiRequest, Object>> endpoints() {
    return Map.of(
        "pages", request -> PanelHeader.byPage(PANELS.values()),
        "choices", PipelineApi::choices,
        "panel", PipelineApi::panel,
        "search", PipelineApi::search,
        "event", PipelineApi::event,
        "latest-events", PipelineApi::latestEvents,
        "sources", PipelineApi::sources,
        "tables", PipelineApi::tables);
  }

  private static List<SourceSummary> sources(ApiRequest request) {
    return new SourceSummaryReader(request.clickhouse())
        .read(request.required("org"), request.configured().settings());
  }

  private static List<TableSummary> tables(ApiRequest request) {
    String org = request.required("org");
    return new TableSummaryReader(request.clickhouse())
        .read(org, request.configured().read().getOrDefault(org, Set.of()), request.people());
  }

  /** Returns the organisations to choose from, and the chosen one. */
  public static OrganisationChoices choices(ApiRequest request) {
    ConfiguredSourceReader configured = request.configured();
    Set<String> withEvents = new OrganisationReader(request.clickhouse()).withEvents();
    Set<String> orgs = new TreeSet<>(withEvents);
    for (String org : configured.read().keySet()) {
      if (withEvents.isEmpty()
          || !configured.connected(org).isEmpty()
          || org.equals(request.optional("org"))) {
        orgs.add(org);
      }
    }
    List<String> connected =
        orgs.stream().filter(name -> !configured.connected(name).isEmpty()).toList();
    String first =
        Stream.of(withEvents, connected, orgs).flatMap(Collection::stream).findFirst().orElse("");
    String org = request.parameters().getOrDefault("org", first);
    return new OrganisationChoices(org, withEvents.contains(org), orgs);
  }

  /** Returns the 404 error for a detail page whose object, such as an event, does not exist. */
  public static NotFoundResponse noSuchObject(String org, String kind) {
    return new NotFoundResponse(
        "The organisation %s has no such %s. The link may be incomplete or outdated. Try the search."
            .formatted(org, kind));
  }

  private static PanelAnswer panel(ApiRequest request) {
    Panel panel = request.named(PANELS);
    Instant now = Instant.now();
    TimeRange range = TimeRange.parse(request.parameters(), now);
    String org = request.org();
    Sql query = range.bind(panel.sql()).bind("org", org);
    ResultTable table = ResultTable.of(request.clickhouse().query(query), range, request.people());
    String filter = org + ", " + range;
    return new PanelAnswer(
        filter,
        table.withRunning(panel.isRunning(range, now)),
        SqlEditor.query(panel.title() + ": " + filter, query));
  }

  private static Map<String, Object> search(ApiRequest request) {
    EventLog log = new EventLog(request.clickhouse(), request.org());
    return Map.of("deliveries", log.find(request.required("q"), MAX_DELIVERIES));
  }

  private static EventLog.EventPage event(ApiRequest request) {
    String org = request.org();
    return new EventLog(request.clickhouse(), org)
        .page(request.required("id"), request.people(), event -> List.of())
        .orElseThrow(() -> noSuchObject(org, "event"));
  }

  private static ResultTable latestEvents(ApiRequest request) {
    TimeRange range = TimeRange.parse(request.parameters(), Instant.now());
    return new EventLog(request.clickhouse(), request.org())
        .latest(range, request.optional("source"), request.optional("type"), request.people());
  }

  /** Streams a payload, because it may be a tenth of the heap. */
  static InputStream payload(ApiRequest request) throws IOException {
    if (request.people() == PeopleVisibility.HIDDEN) {
      throw new ForbiddenResponse(
          "Payloads are hidden. They need 'people: visible' in the console's settings,"
              + " or a user in its 'signOn.peopleGroup'.");
    }
    int characters = request.optional("preview").isEmpty() ? Integer.MAX_VALUE : PREVIEW_CHARACTERS;
    PushbackInputStream json =
        new PushbackInputStream(
            new EventLog(request.clickhouse(), request.required("org"))
                .payload(request.required("source"), request.required("event"), characters));
    int first = json.read();
    if (first < 0) {
      json.close();
      throw new NotFoundResponse(
          "There is no such event, or its payload has expired or was erased.");
    }
    json.unread(first);
    return json;
  }
}
