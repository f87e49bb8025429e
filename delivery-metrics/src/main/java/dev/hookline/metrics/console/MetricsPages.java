package dev.hookline.metrics.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.hookline.console.ApplicationPages;
import dev.hookline.console.ConsolePlugin;
import dev.hookline.console.PipelineApi;
import dev.hookline.console.PipelineApi.OrganisationChoices;
import dev.hookline.panels.ApiRequest;
import dev.hookline.panels.OrganisationReader;
import dev.hookline.panels.Panel;
import dev.hookline.panels.PanelHeader;
import dev.hookline.panels.ResultTable;
import dev.hookline.reports.api.ReadOperation;
import dev.hookline.reports.panel.ExplanationResult;
import dev.hookline.reports.panel.NameLookup;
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
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds the pages of the delivery metrics (panels, explanations, search, traces and Setup) and the
 * read API to the console.
 */
public final class MetricsPages implements ConsolePlugin {
  static final Map<String, BiFunction<TraceReader, String, Optional<?>>> TRACE_PAGES =
      Map.of(
          "change", TraceReader::change,
          "deployment", TraceReader::deployment,
          "event", TraceReader::event,
          "incident", TraceReader::incident,
          "issue", TraceReader::issue);

  private static final int MAX_CANDIDATES = 200;

  /**
   * The values that the page's filters offer.
   *
   * @param eventsOnly whether the organisation has sources, but none that feeds the delivery
   *     metrics
   */
  record Choices(
      @JsonUnwrapped OrganisationChoices organisations,
      boolean eventsOnly,
      Set<String> teams,
      Set<String> repos,
      Set<String> services) {}

  /** A description of the applied filter, a panel's rows, and its query for the SQL editor. */
  record PanelAnswer(String filter, PanelResult table, String sql) {}

  /** A search result, and the status label that the page shows for each state of a change. */
  record SearchAnswer(
      @JsonUnwrapped SearchResult result, Map<ChangeState, TracePage.Status> tags) {}

  @Override
  public ApplicationPages pages() {
    return new ApplicationPages(
        endpoints(),
        List.of("metric-panel.css", "metric-pages.css", "trace.css"),
        List.of("metric-pages.js"));
  }

  private static Map<String, Function<ApiRequest, Object>> endpoints() {
    Map<String, Function<ApiRequest, Object>> endpoints = new HashMap<>();
    Map<String, List<PanelHeader>> pages = PanelHeader.byPage(Panels.all().values());
    endpoints.put("pages", request -> pages);
    endpoints.put("choices", MetricsPages::choices);
    endpoints.put("setup", MetricsPages::setup);
    endpoints.put("assumptions", MetricsPages::assumptions);
    endpoints.put("panel", MetricsPages::panel);
    endpoints.put("explain", MetricsPages::explain);
    endpoints.put("search", MetricsPages::search);
    endpoints.put("events", MetricsPages::events);
    for (String kind : TRACE_PAGES.keySet()) {
      endpoints.put(kind, request -> trace(kind, request));
    }
    endpoints.put("v1/openapi.json", request -> ReadOperation.openApi());
    for (ReadOperation operation : ReadOperation.values()) {
      endpoints.put(
          "v1/" + operation.id(),
          request -> operation.answer(request.clickhouse(), request.parameters()));
    }
    return endpoints;
  }

  static Choices choices(ApiRequest request) {
    OrganisationChoices organisations = PipelineApi.choices(request);
    String org = organisations.org();
    Set<String> sources = new TreeSet<>(new OrganisationReader(request.clickhouse()).sources(org));
    sources.addAll(request.configured().connected(org));
    NameLookup names = new NameLookup(request.clickhouse());
    return new Choices(
        organisations,
        !sources.isEmpty() && sources.stream().noneMatch(Setup::feedsMetrics),
        names.teams(org),
        names.repositories(org).keySet(),
        names.services(org));
  }

  private static Setup setup(ApiRequest request) {
    String org = request.required("org");
    Set<String> configured = request.configured().read().getOrDefault(org, Set.of());
    return Setup.read(request.clickhouse(), org, configured);
  }

  private static Assumptions assumptions(ApiRequest request) {
    return Assumptions.read(request.clickhouse(), filter(request), request.people());
  }

  private static PanelAnswer panel(ApiRequest request) {
    Panel panel = request.named(Panels.all());
    PanelFilter filter = filter(request);
    return new PanelAnswer(
        filter.toString(),
        reader(request).panelWithWarnings(panel, filter),
        PanelReader.editorQuery(panel, filter));
  }

  private static ExplanationResult explain(ApiRequest request) {
    return reader(request)
        .explain(
            request.named(Panels.explanations()),
            filter(request),
            request.optional("series"),
            request.optional("all").isEmpty() ? MAX_CANDIDATES : PanelReader.ALL_ROWS);
  }

  private static SearchAnswer search(ApiRequest request) {
    PanelFilter filter = filter(request);
    String text = request.optional("q");
    return new SearchAnswer(
        Search.find(request.clickhouse(), filter.org(), text, filter.zone(), Instant.now()),
        Stream.of(ChangeState.values())
            .collect(Collectors.toMap(state -> state, ChangeState::tag)));
  }

  private static ResultTable events(ApiRequest request) {
    return reader(request).events(filter(request), request.required("entity"));
  }

  private static Object trace(String kind, ApiRequest request) {
    PanelFilter filter = filter(request);
    TraceReader pages =
        new TraceReader(
            request.clickhouse(), filter.org(), request.people(), filter.zone(), Instant.now());
    return TRACE_PAGES
        .get(kind)
        .apply(pages, request.required("id"))
        .orElseThrow(() -> PipelineApi.noSuchObject(filter.org(), kind));
  }

  private static PanelFilter filter(ApiRequest request) {
    return PanelFilter.parse(
        request.parameters(), new NameLookup(request.clickhouse()), Instant.now());
  }

  private static PanelReader reader(ApiRequest request) {
    return new PanelReader(request.clickhouse(), request.people());
  }
}
