package dev.hookline.console;

import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.Function;

/**
 * Lets an application add pages to the console. Implementations are found with {@link
 * ServiceLoader}. This is not a public API.
 */
public interface ConsolePlugin {

  /** Returns the plugins on the class path. */
  static List<ConsolePlugin> all() {
    return ServiceLoader.load(ConsolePlugin.class).stream()
        .map(ServiceLoader.Provider::get)
        .toList();
  }

  /**
   * Returns the plugin's endpoints, keyed by their path below {@code /api/}. Their results are sent
   * as JSON and cached for a few seconds. An endpoint replaces a {@linkplain PipelineApi built-in
   * endpoint} with the same path. Endpoints below {@code v1/} can be called with the read token, so
   * they must not return personal data.
   */
  Map<String, Function<ApiRequest, Object>> endpoints();

  /**
   * Returns the names of the plugin's style sheets in {@code /web}, which are loaded after the
   * console's own.
   */
  List<String> styleSheets();

  /**
   * Returns the name of the plugin's script in {@code /web}, which registers its pages in {@code
   * plugin.js}.
   */
  String script();
}
