package dev.hookline.clients;

import java.util.function.Consumer;

/** Receives the current step of a long operation, as a few words for the user. */
@FunctionalInterface
public interface ProgressListener extends Consumer<String> {

  /** Receives a step whose total is known, so that a listener can show a progress bar. */
  default void accept(String step, long done, long total) {
    accept(step);
  }

  /** Returns a listener that passes on each step with a prefix, such as {@code "audit: "}. */
  default ProgressListener withPrefix(String prefix) {
    ProgressListener target = this;
    return new ProgressListener() {
      @Override
      public void accept(String step) {
        target.accept(prefix + step);
      }

      @Override
      public void accept(String step, long done, long total) {
        target.accept(prefix + step, done, total);
      }
    };
  }
}
