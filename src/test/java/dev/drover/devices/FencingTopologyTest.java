package dev.drover.devices;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.model.config.Configuration.FencingLevel;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests which levels apply to which node. */
class FencingTopologyTest {
  private static final FencingLevel BY_NAME =
      new FencingLevel("a", "n1", null, null, null, 2, List.of("a"));
  private static final FencingLevel BY_PATTERN =
      new FencingLevel("b", null, "^n[12]$", null, null, 1, List.of("b"));
  private static final FencingLevel BY_ATTRIBUTE =
      new FencingLevel("c", null, null, "rack", "7", 1, List.of("c", "d"));
  private static final FencingLevel INVALID_PATTERN =
      new FencingLevel("d", null, "[", null, null, 1, List.of("e"));

  private final FencingTopology topology =
      new FencingTopology(
          List.of(BY_NAME, BY_PATTERN, BY_ATTRIBUTE, INVALID_PATTERN),
          Map.of("n1", Map.of("rack", "7"), "n3", Map.of("rack", "7")));

  @Test
  void prefersNameToPatternAndPatternToAttribute() {
    assertEquals(List.of(List.of("a")), topology.levelsFor("N1"));
    assertEquals(List.of(List.of("b")), topology.levelsFor("n2"));
    assertEquals(List.of(List.of("c", "d")), topology.levelsFor("n3"));
    assertEquals(List.of(), topology.levelsFor("n4"));
  }

  @Test
  void usesOnlyFirstMatchingPattern() {
    FencingLevel secondPattern = new FencingLevel("e", null, "n", null, null, 2, List.of("x"));
    FencingLevel sameAsSecondPattern =
        new FencingLevel("f", null, "n", null, null, 1, List.of("y"));
    FencingTopology topology2 =
        new FencingTopology(List.of(secondPattern, BY_PATTERN, sameAsSecondPattern), Map.of());
    assertEquals(List.of(List.of("y"), List.of("x")), topology2.levelsFor("n2"));
    assertEquals(List.of(), topology2.levelsFor("N2"));
  }
}
