package dev.hookline.gateway.claim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.contract.ContentHash;
import dev.hookline.contract.EventIdentity;
import java.time.Clock;
import org.junit.jupiter.api.Test;

class InMemoryIdempotencyStoreTest extends IdempotencyStoreContract {

  @Override
  protected IdempotencyStore open(ClaimTtls ttls) {
    return new InMemoryIdempotencyStore(Clock.systemUTC(), ttls);
  }

  @Test
  void evictsTheOldestClaimWhenFull() {
    try (var store = new InMemoryIdempotencyStore(Clock.systemUTC(), ClaimTtls.DEFAULT, 2)) {
      for (String id : new String[] {"1", "2", "3"}) {
        store.complete(key(id), ContentHash.of(new byte[0])).join();
      }
      assertThat(store.claim(key("3")).join()).isInstanceOf(ClaimOutcome.AlreadyPublished.class);
      assertThat(store.claim(key("2")).join()).isInstanceOf(ClaimOutcome.AlreadyPublished.class);
      assertThat(store.claim(key("1")).join()).isInstanceOf(ClaimOutcome.Acquired.class);
    }
  }

  private static ClaimKey key(String id) {
    return new ClaimKey("topic", new EventIdentity("acme", "github", id));
  }
}
