package dev.hookline.sink.clickhouse.internal.client;

/** What to do after a failed attempt. */
public enum FailureKind {
  /** The server did not write the block and may accept it later: retry. */
  RETRYABLE(true),
  /** The server may or may not have written the block: retry with the same bytes and token. */
  OUTCOME_UNKNOWN(true),
  /** The server does not accept these bytes: fail the job. */
  DATA_REJECTED(false),
  /** The table, the user's grants, a setting or the address is wrong: fail the job. */
  MISCONFIGURED(false);

  private final boolean retried;

  FailureKind(boolean retried) {
    this.retried = retried;
  }

  /** Whether to retry the attempt. */
  public boolean isRetried() {
    return retried;
  }
}
