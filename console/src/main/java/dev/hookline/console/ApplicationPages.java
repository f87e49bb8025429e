package dev.hookline.console;

import dev.hookline.panels.ApiRequest;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * What an application adds to the console.
 *
 * @param endpoints by their path below {@code /api/}. Their results are sent as JSON and cached for
 *     a few seconds. An endpoint replaces the pipeline's endpoint with the same path. Those below
 *     {@code v1/} can be called with the read token, so they must not return personal data.
 * @param styleSheets files in {@code /web}, which are loaded after the console's own
 * @param scripts files in {@code /web}, which register their pages in {@code plugin.js}
 */
public record ApplicationPages(
    Map<String, Function<ApiRequest, Object>> endpoints,
    List<String> styleSheets,
    List<String> scripts) {

  public static final ApplicationPages NONE = new ApplicationPages(Map.of(), List.of(), List.of());
}
