package dev.drover.scheduler.placement;

import static dev.drover.scheduler.placement.PlacementOptionsBuilder.defaults;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.scheduler.placement.PlacementInput.NodePreference;
import dev.drover.scheduler.placement.PlacementInput.PlacementOptions;
import dev.drover.scheduler.placement.PlacementInput.PlacementRestriction;
import dev.drover.scheduler.resources.Placement;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests which node a single primitive gets. */
class PrimitivePlacementTest {
  @Test
  void choosesTheHighestScore() {
    TestCluster cluster =
        TestCluster.withNodes("n1", "n2", "n3")
            .primitive("web")
            .prefers("web", "n2", "10")
            .prefers("web", "n3", "5");
    assertEquals("web@n2", cluster.describePlacement());
  }

  @Test
  void addsPreferencesForTheSameNode() {
    TestCluster cluster =
        TestCluster.withNodes("n1", "n2").primitive("web").prefers("web", "n1", "10");
    cluster.prefers("web", "n2", "6").prefers("web", "n2", "6");
    assertEquals("web@n2", cluster.describePlacement());
  }

  @Test
  void minusInfinityOutweighsInfinity() {
    TestCluster cluster = TestCluster.withNodes("n1", "n2").primitive("web");
    cluster.prefers("web", "n1", "INFINITY").prefers("web", "n1", "-INFINITY");
    assertEquals("web@n2", cluster.describePlacement());
  }

  @Test
  void choosesFewestResourcesThenNameOnEqualScores() {
    assertEquals(
        "a@n1 b@n2 c@n1 d@n2",
        TestCluster.withNodes("n2", "n1").primitive("a", "b", "c", "d").describePlacement());
  }

  @Test
  void placesHigherPriorityFirst() {
    TestCluster cluster =
        TestCluster.withNodes("n1", "n2").primitive("low", "high").priority("high", 5);
    assertEquals("high@n1 low@n2", cluster.describePlacement());
  }

  @Test
  void keepsCurrentNodeOnEqualPositiveScores() {
    TestCluster cluster =
        TestCluster.withNodes("n1", "n2")
            .primitive("filler", "web")
            .active("filler", Role.STARTED, "n2");
    cluster.active("web", Role.STARTED, "n2").prefers("filler", "n2", "1");
    cluster.prefers("web", "n1", "1").prefers("web", "n2", "1");
    assertEquals("filler@n2 web@n2", cluster.describePlacement());
  }

  @Test
  void keepsCurrentNodeAtScoreZeroOnlyOnEqualResourceCounts() {
    TestCluster cluster =
        TestCluster.withNodes("n1", "n2").primitive("filler", "web").prefers("filler", "n2", "1");
    cluster.active("web", Role.STARTED, "n2");
    assertEquals("filler@n2 web@n1", cluster.describePlacement());
    TestCluster alone =
        TestCluster.withNodes("n1", "n2").primitive("web").active("web", Role.STARTED, "n2");
    assertEquals("web@n2", alone.describePlacement());
  }

  @Test
  void ignoresUnavailableNodes() {
    TestCluster cluster =
        TestCluster.withNodes("n1").node("n2", false, Map.of(), Map.of()).primitive("web");
    assertEquals("web@n1", cluster.prefers("web", "n2", "INFINITY").describePlacement());
  }

  @Test
  void givesAReasonIfNoNodeIsPossible() {
    TestCluster unavailable =
        new TestCluster().node("n1", false, Map.of(), Map.of()).primitive("web");
    assertEquals(Placement.NONE, unavailable.place("web"));
    assertEquals("no node is available", unavailable.place().reasons().get("web"));
    TestCluster banned = TestCluster.withNodes("n1").primitive("web").prefers("web", "n1", "-1");
    assertEquals("no available node may run it", banned.place().reasons().get("web"));
  }

  @Test
  void placesNoResourceThatIsToBeStopped() {
    TestCluster cluster =
        TestCluster.withNodes("n1").primitive("web").limitRole("web", Role.STOPPED);
    assertEquals(Placement.NONE, cluster.place("web"));
    assertEquals("it is to be stopped", cluster.place().reasons().get("web"));
  }

  @Test
  void keepsRestrictedResourceEvenOnAnUnavailableNode() {
    TestCluster cluster =
        TestCluster.withNodes("n1").node("n2", false, Map.of(), Map.of()).primitive("web");
    cluster
        .active("web", Role.STARTED, "n2")
        .restrict("web", new PlacementRestriction.KeepCurrentNode("unmanaged"));
    assertEquals("web@n2", cluster.describePlacement());
    assertEquals("unmanaged", cluster.place().reasons().get("web"));
  }

  @Test
  void placesNoResourceThatIsRestrictedToNoNode() {
    TestCluster cluster =
        TestCluster.withNodes("n1")
            .primitive("web")
            .restrict("web", new PlacementRestriction.NoNode("everything is to stop"));
    assertEquals("web@-", cluster.describePlacement());
    assertEquals("everything is to stop", cluster.place().reasons().get("web"));
  }

  @Test
  void considersOnlyPreferredNodesInAnOptInCluster() {
    TestCluster cluster = TestCluster.withNodes("n1", "n2").primitive("web", "db");
    PlacementOptions optIn = defaults().optIn().groupColocation(0).build();
    cluster.options("web", optIn).options("db", optIn).prefers("web", "n2", "0");
    assertEquals("web@n2 db@-", cluster.describePlacement());
    assertEquals(
        1, cluster.place().scores().stream().filter(line -> line.resource().equals("web")).count());
  }

  @Test
  void stickinessAllowsNoFurtherNode() {
    TestCluster cluster =
        TestCluster.withNodes("n1", "n2").primitive("web").active("web", Role.STARTED, "n1");
    NodePreference sticky =
        new NodePreference(
            "web", "n1", new Score(100), NodePreference.PreferenceScope.ALLOWED_NODES_ONLY, "test");
    cluster.preferences.add(sticky);
    assertEquals("web@n1", cluster.prefers("web", "n2", "50").describePlacement());
    PlacementOptions optIn = defaults().optIn().groupColocation(0).build();
    assertEquals("web@n2", cluster.options("web", optIn).describePlacement());
  }

  @Test
  void rejectsUnknownNames() {
    TestCluster cluster = TestCluster.withNodes("n1").primitive("web").prefers("web", "n9", "5");
    String message = assertThrows(IllegalArgumentException.class, cluster::place).getMessage();
    assertEquals("no node has the id `n9`", message);
    TestCluster other = TestCluster.withNodes("n1").primitive("web").colocate("web", "db", "5");
    message = assertThrows(IllegalArgumentException.class, other::place).getMessage();
    assertEquals("no resource is named `db`", message);
  }
}
