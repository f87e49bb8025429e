package dev.hookline.clients.gateway;

/** What a sender knows about one attempt. After a timeout the outcome is unknown. */
public enum AttemptOutcome {
  /** 2xx: the delivery must be counted. */
  OK,
  /** 4xx: this attempt was not accepted. */
  FAIL,
  /** 5xx, timeout or broken connection: the delivery may have been accepted or not. */
  UNKNOWN;

  /**
   * Returns the outcome of an HTTP status.
   *
   * @param status 0 when there was no response
   */
  public static AttemptOutcome of(int status) {
    if (status >= 200 && status < 300) {
      return OK;
    }
    return status >= 400 && status < 500 ? FAIL : UNKNOWN;
  }
}
