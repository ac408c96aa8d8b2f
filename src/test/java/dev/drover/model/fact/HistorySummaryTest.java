package dev.drover.model.fact;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.model.Role;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HistorySummaryTest {
  @Test
  void isActiveOnlyIfRoleIsAboveStopped() {
    assertFalse(summaryWithRole(Role.UNKNOWN).isActive());
    assertFalse(summaryWithRole(Role.STOPPED).isActive());
    assertTrue(summaryWithRole(Role.STARTED).isActive());
  }

  private static HistorySummary summaryWithRole(Role role) {
    return new HistorySummary(
        "web", "n1", "web@n1", role, OnFail.IGNORE, 1, false, true, false, false, Set.of());
  }
}
