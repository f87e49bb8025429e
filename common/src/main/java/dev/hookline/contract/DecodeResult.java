package dev.hookline.contract;

import java.util.function.Function;

/**
 * The result of decoding a Kafka record. An invalid record gives {@link Rejected} instead of an
 * exception.
 */
public sealed interface DecodeResult {
  /** Calls the function that matches this result's type, and returns its value. */
  <T> T match(Function<Decoded, T> decoded, Function<Rejected, T> rejected);

  /** A valid record. */
  record Decoded(WebhookRecord record) implements DecodeResult {
    @Override
    public <T> T match(Function<Decoded, T> decoded, Function<Rejected, T> rejected) {
      return decoded.apply(this);
    }
  }

  /**
   * An invalid record.
   *
   * @param detail a human-readable error, truncated to {@link #MAX_DETAIL_LENGTH}
   * @param raw the original record, so that nothing is lost
   */
  record Rejected(RejectReason reason, String detail, WireRecord raw) implements DecodeResult {
    /** The maximum length of the detail, in characters. */
    public static final int MAX_DETAIL_LENGTH = 1_000;

    public Rejected {
      if (detail.length() > MAX_DETAIL_LENGTH) {
        detail = detail.substring(0, MAX_DETAIL_LENGTH - 1) + "…";
      }
    }

    @Override
    public <T> T match(Function<Decoded, T> decoded, Function<Rejected, T> rejected) {
      return rejected.apply(this);
    }
  }
}
