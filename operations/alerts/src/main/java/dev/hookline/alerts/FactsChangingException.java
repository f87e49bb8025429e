package dev.hookline.alerts;

import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;

/** A rule cannot read the facts now, because an update of them is not finished. */
public final class FactsChangingException extends HooklineException {
  private static final long serialVersionUID = 1L;

  FactsChangingException(String org) {
    super(ExitCode.ERROR, "the worker has not finished an update of the facts of " + org, null);
  }
}
