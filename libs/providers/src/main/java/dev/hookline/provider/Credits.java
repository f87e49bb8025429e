package dev.hookline.provider;

import dev.hookline.provider.NormalizedEvent.Credit;
import java.util.Map;

/** Attributes metric counts to a person. Bots and deleted users count only in the totals. */
public final class Credits {

  private Credits() {}

  /**
   * Credits an account with the amounts to add to each metric.
   *
   * @return a credit without a person if the account is not a person or there is nothing to add
   */
  public static Credit to(Actor who, Map<Metric, Long> contributions) {
    if (contributions.isEmpty()) {
      return Credit.NOTHING;
    }
    return who.isPerson()
        ? new Credit(who.id(), who.login(), contributions)
        : new Credit("", "", contributions);
  }
}
