package dev.hookline.standalone.servers;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/** Closes resources in the reverse order of their opening, without losing any exception. */
public final class CloseInReverse {
  private CloseInReverse() {}

  /**
   * Closes all resources, even if one of them fails.
   *
   * @param opened the resources, in the order in which they were opened
   * @throws StandaloneException for the first failure, with later failures added as suppressed
   */
  public static void all(Collection<? extends AutoCloseable> opened) {
    List<AutoCloseable> reversed = new ArrayList<>(opened);
    Collections.reverse(reversed);
    StandaloneException failure = null;
    for (AutoCloseable resource : reversed) {
      try {
        resource.close();
      } catch (Exception e) {
        if (e instanceof InterruptedException) {
          Thread.currentThread().interrupt();
        }
        if (failure == null) {
          failure = new StandaloneException("cannot stop a component: " + e.getMessage(), e);
        } else {
          failure.addSuppressed(e);
        }
      }
    }
    if (failure != null) {
      throw failure;
    }
  }

  /**
   * Closes all resources after a failure, and adds any exception to {@code cause} as suppressed.
   */
  public static void after(Throwable cause, Collection<? extends AutoCloseable> opened) {
    try {
      all(opened);
    } catch (StandaloneException e) {
      cause.addSuppressed(e);
    }
  }
}
