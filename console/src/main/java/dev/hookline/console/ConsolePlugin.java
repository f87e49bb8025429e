package dev.hookline.console;

import java.util.ServiceLoader;

/** Adds an application's pages to the console. This is not a public API. */
public interface ConsolePlugin {

  /** Returns the plugin on the class path, or one without pages. */
  static ConsolePlugin load() {
    return ServiceLoader.load(ConsolePlugin.class).findFirst().orElse(() -> ApplicationPages.NONE);
  }

  /** Returns what the application adds to the console. */
  ApplicationPages pages();
}
