package dev.drover.tidy;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnJre;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Asks the guard as a socket would, but opens none, so that even a broken guard dials nothing. */
@EnabledOnJre(JRE.JAVA_17)
@SuppressWarnings("removal")
class NetworkGuardTest {
  private final SecurityManager guard = System.getSecurityManager();

  @ParameterizedTest
  @ValueSource(strings = {"192.0.2.1", "2001:db8::1", "::ffff:192.0.2.1"})
  void rejectsOtherMachines(String host) {
    assertThatThrownBy(() -> guard.checkConnect(host, 7800))
        .isInstanceOf(NoRouteToHostException.class);
  }

  @Test
  void rejectsLookupsOfOtherNames() {
    assertThatThrownBy(() -> guard.checkConnect("node.invalid", -1))
        .isInstanceOf(UnknownHostException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "127.3.0.9", "::1", "localhost"})
  void allowsLoopback(String host) {
    assertThatCode(() -> guard.checkConnect(host, 7800)).doesNotThrowAnyException();
  }
}
