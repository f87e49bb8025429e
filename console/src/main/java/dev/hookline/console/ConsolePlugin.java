package dev.hookline.console;

import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.Function;

/**
 * Lets an application add pages to the console. It is found by ServiceLoader, and is no public API.
 */
public interface ConsolePlugin {

  /** Returns the plugins on the class path. */
  static List<ConsolePlugin> all() {
    return ServiceLoader.load(ConsolePlugin.class).stream()
        .map(ServiceLoader.Provider::get)
        .toList();
  }

  /**
   * Returns endpoints by their path below {@code /api/}. Their results are sent as JSON, and cached
   * for a few seconds. An endpoint replaces the {@linkplain PipelineApi console's own} of the same
   * path. The read token opens those below {@code v1/}, which therefore must name no person.
   */
  Map<String, Function<ApiRequest, Object>> endpoints();

  /** Returns the names of its style sheets in {@code /web}, which follow those of the console. */
  List<String> styleSheets();

  /** Returns the name of its script in {@code /web}, which fills in {@code plugin.js}. */
  String script();
}
