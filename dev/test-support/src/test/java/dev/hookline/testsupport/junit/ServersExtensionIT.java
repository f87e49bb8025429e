package dev.hookline.testsupport.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.standalone.servers.ServerType;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ServersExtensionIT {
  @RegisterExtension
  static final ServersExtension STACK =
      ServersExtension.with(ServerType.REDIS, ServerType.CLICKHOUSE);

  @Test
  void startsTheComponentsThatAreNamedAndNoOther() {
    assertThat(STACK.redis().isAlive()).isTrue();
    assertThat(STACK.redis().url()).startsWith("redis://127.0.0.1:");
    assertThat(STACK.clickHouse().isAlive()).isTrue();
    assertThat(STACK.clickHouse().httpUrl()).startsWith("http://127.0.0.1:");
    assertThatThrownBy(STACK::kafka).hasMessageContaining("ServerType.KAFKA");
  }

  @Nested
  class AnotherClass {
    @RegisterExtension
    static final ServersExtension OTHER = ServersExtension.with(ServerType.REDIS);

    @Test
    void sharesTheProcess() {
      assertThat(OTHER.redis().pid()).isEqualTo(STACK.redis().pid());
    }
  }
}
