package dev.drover.scheduler.placement;

import static dev.drover.scheduler.placement.PlacementOptionsBuilder.defaults;
import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.Colocation;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests how colocations influence placement. */
class ColocationPlacementTest {
  @Test
  void mandatoryColocationPlacesDependentWithPrimary() {
    TestCluster cluster =
        TestCluster.withNodes("n1", "n2")
            .primitive("web", "db")
            .prefers("db", "n2", "1")
            .colocate("web", "db", "INFINITY");
    assertEquals("web@n2 db@n2", cluster.describePlacement());
  }

  @Test
  void mandatorySeparationUsesDifferentNodes() {
    TestCluster cluster =
        TestCluster.withNodes("n1", "n2").primitive("a", "b").colocate("a", "b", "-INFINITY");
    cluster.prefers("a", "n1", "100").prefers("b", "n1", "50");
    assertEquals(
        "a@n1 b@n2",
        cluster.describePlacement(),
        "the dependent's score is higher, so the primary moves");
    assertEquals("a@n2 b@n1", cluster.prefers("b", "n1", "51").describePlacement());
  }

  @Test
  void optionalColocationYieldsToAHigherScore() {
    TestCluster cluster =
        TestCluster.withNodes("n1", "n2")
            .primitive("a", "b")
            .prefers("b", "n1", "1")
            .colocate("a", "b", "10");
    assertEquals("a@n1 b@n1", cluster.describePlacement());
    assertEquals("a@n2 b@n1", cluster.prefers("a", "n2", "11").describePlacement());
  }

  @Test
  void scoresOfDependentCountForPrimary() {
    TestCluster cluster =
        TestCluster.withNodes("n1", "n2")
            .primitive("db", "web")
            .colocate("web", "db", "INFINITY")
            .prefers("web", "n2", "5");
    assertEquals("db@n2 web@n2", cluster.describePlacement());
  }

  @Test
  void scoresDecreaseAlongAChainOfColocations() {
    TestCluster cluster =
        TestCluster.withNodes("n1", "n2")
            .primitive("a", "b", "c")
            .colocate("b", "a", "INFINITY")
            .colocate("c", "b", "500000");
    cluster.prefers("c", "n2", "10");
    assertEquals("a@n2 b@n2 c@n2", cluster.describePlacement());
    assertTrue(
        cluster.place().scores().stream()
            .anyMatch(
                l -> l.resource().equals("a") && l.node().equals("n2") && l.score().value() == 5));
  }

  @Test
  void doesNotMoveActivePrimaryWithoutInfluence() {
    TestCluster cluster =
        TestCluster.withNodes("n1", "n2").primitive("db", "web").active("db", Role.STARTED, "n1");
    Colocation withoutInfluence =
        new Colocation("c", "web", null, "db", null, Colocation.NODE, Score.INFINITY, false);
    cluster.prefers("web", "n2", "5").colocations.add(withoutInfluence);
    assertEquals("db@n1 web@n1", cluster.describePlacement());
  }

  @Test
  void placesNoMandatoryDependentOfAnUnplacedPrimary() {
    TestCluster cluster =
        TestCluster.withNodes("n1")
            .primitive("web", "db")
            .colocate("web", "db", "INFINITY")
            .prefers("db", "n1", "-INFINITY");
    assertEquals("web@- db@-", cluster.describePlacement());
    TestCluster optional =
        TestCluster.withNodes("n1")
            .primitive("web", "db")
            .colocate("web", "db", "100")
            .prefers("db", "n1", "-INFINITY");
    assertEquals("web@n1 db@-", optional.describePlacement());
  }

  @Test
  void optionalSeparationNeverPreventsPlacement() {
    TestCluster cluster =
        TestCluster.withNodes("n1").primitive("a", "b").colocate("b", "a", "-500");
    assertEquals("a@n1 b@n1", cluster.describePlacement());
  }

  @Test
  void colocatesByNodeAttribute() {
    TestCluster cluster = new TestCluster();
    cluster
        .node("n1", true, Map.of("rack", "A"), Map.of())
        .node("n2", true, Map.of("rack", "B"), Map.of());
    cluster
        .node("n3", true, Map.of("rack", "b"), Map.of())
        .primitive("db", "web")
        .prefers("db", "n2", "1");
    cluster.colocate("web", null, "db", null, "rack", "INFINITY").prefers("web", "n2", "-INFINITY");
    assertEquals("db@n2 web@n3", cluster.describePlacement(), "values are compared without case");
  }

  @Test
  void mandatorySeparationHoldsDespiteAnOptionalOneInReverse() {
    TestCluster cluster =
        TestCluster.withNodes("n1", "n2").group("one", "a", "b").group("two", "c", "d");
    cluster.colocate("one", "two", "-INFINITY").colocate("two", "one", "-5000");
    cluster.prefers("a", "n2", "100").prefers("c", "n1", "100").prefers("d", "n1", "-INFINITY");
    assertEquals("a@n1 b@n1 c@n2 d@n2", cluster.describePlacement());
  }

  @Test
  void breaksACycleTheSameWayForAnyOrderOfScores() {
    TestCluster cluster = TestCluster.withNodes("n1", "n2", "n3").primitive("a", "b", "c");
    cluster
        .colocate("a", "b", "INFINITY")
        .colocate("b", "c", "INFINITY")
        .colocate("c", "a", "INFINITY");
    cluster.prefers("a", "n1", "1").prefers("b", "n2", "2").prefers("c", "n3", "7");
    String first = cluster.describePlacement();
    assertEquals("a@n3 b@n3 c@n3", first);
    Collections.reverse(cluster.preferences);
    assertEquals(first, cluster.describePlacement());
  }

  @Test
  void placesAVeryLongChainFromEitherEnd() {
    for (int direction : new int[] {1, -1}) {
      TestCluster cluster = TestCluster.withNodes("n1", "n2").prefers("r0", "n2", "1");
      for (int i = 0; i < 2_000; i++) {
        int number = direction > 0 ? i : 1_999 - i;
        cluster.primitive("r" + number);
        if (number > 0) {
          cluster.colocate("r" + number, "r" + (number - 1), "INFINITY");
        }
      }
      assertEquals(
          Set.of("n2"),
          cluster.place().placements().values().stream()
              .map(place -> String.valueOf(place.node()))
              .collect(toSet()));
    }
  }

  @Test
  void rejectsColocationsThatAreNestedTooDeep() {
    TestCluster cluster = TestCluster.withNodes("n1");
    for (int i = 900; i > 0; i--) {
      cluster
          .primitive("r" + i, "a" + i)
          .colocate("r" + i, "a" + i, "INFINITY")
          .colocate("r" + i, "r" + (i - 1), "INFINITY");
    }
    String message =
        assertThrows(IllegalArgumentException.class, cluster.primitive("r0")::place).getMessage();
    assertTrue(message.startsWith("colocations are nested more than 500 deep"), message);
  }

  @Test
  void placesGroupMembersUpToTheFirstThatCannotRun() {
    TestCluster cluster =
        TestCluster.withNodes("n1", "n2").group("g", "ip", "fs", "web").prefers("g", "n2", "10");
    assertEquals("ip@n2 fs@n2 web@n2", cluster.describePlacement());
    cluster.prefers("fs", "n1", "-INFINITY").prefers("fs", "n2", "-INFINITY");
    cluster.options("fs", defaults().groupColocation(0).nonCritical().build());
    assertEquals("ip@n2 fs@- web@-", cluster.describePlacement());
  }

  @Test
  void countsPreferenceOfAGroupOnce() {
    TestCluster cluster =
        TestCluster.withNodes("n1", "n2")
            .group("g", "ip", "fs")
            .prefers("g", "n1", "10")
            .prefers("fs", "n2", "11");
    assertEquals("ip@n2 fs@n2", cluster.describePlacement());
  }

  @Test
  void placesDependentOfAGroupOnlyIfAllMembersRun() {
    TestCluster cluster =
        TestCluster.withNodes("n1")
            .group("g", "ip", "fs")
            .primitive("web")
            .colocate("web", "g", "INFINITY");
    assertEquals("ip@n1 fs@n1 web@n1", cluster.describePlacement());
    cluster.limitRole("fs", Role.STOPPED);
    assertEquals("ip@n1 fs@- web@-", cluster.describePlacement());
  }

  @Test
  void spreadsMembersOfANonCollocatedGroup() {
    TestCluster cluster = TestCluster.withNodes("n1", "n2").group("g", "a", "b");
    cluster.options("g", defaults().groupColocation(0).build());
    assertEquals("a@n1 b@n2", cluster.describePlacement());
  }

  @Test
  void separatesMembersThatRatherShareANodeIfTheyCannot() {
    TestCluster cluster = TestCluster.withNodes("n1", "n2").group("g", "a", "b");
    cluster.options("g", defaults().groupColocation(1000).build());
    assertEquals("a@n1 b@n1", cluster.describePlacement());
    cluster.prefers("b", "n1", "-INFINITY");
    assertEquals("a@n2 b@n2", cluster.describePlacement());
    cluster.prefers("a", "n2", "-INFINITY");
    assertEquals("a@n1 b@n2", cluster.describePlacement());
  }
}
