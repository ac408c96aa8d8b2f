package dev.drover.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.state.ConfigurationOverride.Overrides;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class OperatorRevocationTest {
  private static final Instant REMOVAL = Instant.parse("2026-03-01T03:00:00Z");

  private final List<ConfigurationOverride> overrides =
      Overrides.change(List.of(), List.of(OperatorRevocation.of("ann")), REMOVAL.toEpochMilli());

  private void assertRevoked(boolean isRevoked, String operator, Instant certificateTime) {
    assertEquals(isRevoked, OperatorRevocation.isRevoked(overrides, operator, certificateTime));
  }

  @Test
  void onlyCertificatesFromBeforeTheRemovalAreRevoked() {
    assertRevoked(true, "ann", REMOVAL.minusSeconds(3600));
    assertRevoked(true, "ann", REMOVAL);
    assertRevoked(false, "ann", REMOVAL.plusSeconds(1));
    assertRevoked(false, "bob", REMOVAL.minusSeconds(3600));
  }

  @Test
  void secondRemovalRevokesNewCertificate() {
    List<ConfigurationOverride> removedAgain =
        Overrides.change(
            overrides,
            List.of(OperatorRevocation.of("ann")),
            REMOVAL.plusSeconds(60).toEpochMilli());
    assertEquals(1, removedAgain.size());
    assertEquals(true, OperatorRevocation.isRevoked(removedAgain, "ann", REMOVAL.plusSeconds(1)));
  }
}
