package dev.drover.scheduler.placement;

import static dev.drover.model.fact.CloneOptionsBuilder.instances;
import static dev.drover.scheduler.placement.PlacementOptionsBuilder.defaults;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.InstanceCriterion;
import dev.drover.model.fact.PromotionCriterion;
import dev.drover.model.plan.Decision.AllocationScore;
import dev.drover.scheduler.placement.PlacementInput.NodePreference;
import dev.drover.scheduler.placement.PlacementInput.PlacementNode;
import dev.drover.scheduler.placement.PlacementInput.PlacementRestriction;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests where the instances of a clone are placed, and which are promoted. */
class ClonePlacementTest {
  @Test
  void placesOneInstanceOnEachNode() {
    TestCluster cluster = TestCluster.withNodes("n1", "n2").clone("c", instances(3).build(), "web");
    assertEquals("web:0@n1 web:1@n2 web:2@-", cluster.describePlacement());
  }

  @Test
  void keepsActiveInstancesOnTheirNodes() {
    TestCluster cluster =
        TestCluster.withNodes("n1", "n2", "n3").clone("c", instances(2).build(), "web");
    cluster.active("web:0", Role.STARTED, "n3").active("web:1", Role.STARTED, "n1");
    assertEquals("web:0@n3 web:1@n1", cluster.describePlacement());
  }

  @Test
  void movesOnlyOneInstanceToABetterNode() {
    TestCluster cluster =
        TestCluster.withNodes("n1", "n2", "n3").clone("c", instances(2).build(), "web");
    cluster
        .active("web:0", Role.STARTED, "n1")
        .active("web:1", Role.STARTED, "n2")
        .prefers("c", "n3", "10");
    assertEquals("web:0@n1 web:1@n3", cluster.describePlacement());
  }

  @Test
  void placesUniqueInstancesUpToTheMaximumOfANode() {
    TestCluster cluster =
        TestCluster.withNodes("n1", "n2")
            .clone("c", instances(5).perNode(2).unique().build(), "web");
    assertEquals("web:0@n1 web:1@n2 web:2@n1 web:3@n2 web:4@-", cluster.describePlacement());
    assertEquals("no available node may run it", cluster.place().reasons().get("web:4"));
  }

  @Test
  void placesNoMoreInstancesThanTheMaximum() {
    TestCluster cluster = TestCluster.withNodes("n1", "n2").clone("c", instances(1).build(), "web");
    TestCluster.createResource("web:1", "web", ResourceKind.PRIMITIVE, cluster.roots.get(0), null);
    assertEquals("web:0@n1 web:1@-", cluster.describePlacement());
    assertEquals(
        "the maximum number of instances of c is placed already",
        cluster.place().reasons().get("web:1"));
  }

  @Test
  void firstDifferentCriterionDecidesWhichInstanceIsPlaced() {
    assertEquals("web:0@n1 web:1@-", placeOneOfTwo(List.of()));
    assertEquals(
        "web:0@- web:1@n2",
        placeOneOfTwo(List.of(InstanceCriterion.ACTIVE, InstanceCriterion.HIGHER_PRIORITY)));
  }

  /** Both instances are active, and the second one has a higher priority. */
  private static String placeOneOfTwo(List<InstanceCriterion> criteria) {
    CloneOptions cloneOptions =
        new CloneOptions(
            "", 1, 1, 0, 0, 0, false, false, false, false, false, criteria, List.of(), -1);
    TestCluster cluster = TestCluster.withNodes("n1", "n2").clone("c", cloneOptions, "web");
    TestCluster.createResource("web:1", "web", ResourceKind.PRIMITIVE, cluster.roots.get(0), null);
    cluster.active("web:0", Role.STARTED, "n1").active("web:1", Role.STARTED, "n2");
    return cluster.priority("web:1", 5).describePlacement();
  }

  @Test
  void placesNoRemovedInstanceAndRecordsNoScoreForIt() {
    TestCluster cluster = TestCluster.withNodes("n1", "n2").clone("c", instances(2).build(), "web");
    new ScheduledResource(
        TestCluster.nextResourceNumber(),
        "web:2",
        "web",
        ResourceKind.PRIMITIVE,
        null,
        cluster.roots.get(0),
        null,
        true,
        Map.of());
    cluster.active("web:2", Role.STARTED, "n2");
    assertEquals("web:0@n1 web:1@n2 web:2@-", cluster.describePlacement());
    assertEquals("it is no longer configured", cluster.place().reasons().get("web:2"));
    assertEquals(
        0,
        cluster.place().scores().stream().filter(line -> line.resource().equals("web:2")).count());
  }

  @Test
  void placesDependentOnTheNodeOfAnInstance() {
    TestCluster cluster =
        TestCluster.withNodes("n1", "n2", "n3")
            .clone("c", instances(2).build(), "fs")
            .primitive("web");
    cluster
        .prefers("c", "n1", "-INFINITY")
        .prefers("web", "n1", "100")
        .colocate("web", "c", "INFINITY");
    assertEquals("fs:0@n2 fs:1@n3 web@n2", cluster.describePlacement());
  }

  @Test
  void pairsInstancesOfInterleavedClonesByNode() {
    TestCluster cluster =
        TestCluster.withNodes("n1", "n2", "n3").clone("base", instances(2).build(), "fs");
    cluster
        .clone("top", instances(3).interleaved().build(), "web")
        .colocate("top", "base", "INFINITY");
    cluster.prefers("base", "n2", "-INFINITY");
    assertEquals("fs:0@n1 fs:1@n3 web:0@n1 web:1@n3 web:2@-", cluster.describePlacement());
  }

  @Test
  void keepsOtherInstanceOnItsNodeIfOneIsBanned() {
    TestCluster cluster = TestCluster.withNodes("n1", "n2").clone("c", instances(2).build(), "web");
    cluster.active("web:0", Role.STARTED, "n1").active("web:1", Role.STARTED, "n2");
    cluster.preferences.add(
        new NodePreference(
            "c", "n1", Score.MINUS_INFINITY, NodePreference.PreferenceScope.ALL_MEMBERS, "test"));
    assertEquals("web:0@- web:1@n2", cluster.describePlacement());
  }

  @Test
  void placesInstanceOfOfflineNodeAfterInstanceOfStandbyNode() {
    TestCluster cluster = new TestCluster();
    cluster.nodes.add(
        new PlacementNode("n1", "n1", false, false, true, null, null, Map.of(), Map.of(), 0, true));
    cluster.node("n2", false, Map.of(), Map.of()).node("n3", true, Map.of(), Map.of());
    cluster.clone("c", instances(2).unique().build(), "web");
    cluster.active("web:0", Role.STARTED, "n1").active("web:1", Role.STARTED, "n2");
    assertEquals("web:0@- web:1@n3", cluster.describePlacement());
  }

  @Test
  void placesMembersOfAClonedGroupTogether() {
    TestCluster cluster = TestCluster.withNodes("n1", "n2");
    ScheduledResource clone =
        TestCluster.createResource("c", "c", ResourceKind.CLONE, null, instances(2).build());
    TestCluster.group("g", ":0", clone, "a", "b");
    TestCluster.group("g", ":1", clone, "a", "b");
    cluster.roots.add(clone);
    assertEquals("a:0@n1 b:0@n1 a:1@n2 b:1@n2", cluster.describePlacement());
  }

  @Test
  void promotesTheHighestPromotionScore() {
    TestCluster cluster =
        TestCluster.withNodes("n1", "n2").clone("c", instances(2).promoted(1).build(), "db");
    cluster.active("db:0", Role.UNPROMOTED, "n1").active("db:1", Role.UNPROMOTED, "n2");
    cluster.promotionScore("db:0", "n1", "5").promotionScore("db:1", "n2", "10");
    assertEquals("db:0@n1/Unpromoted db:1@n2/Promoted", cluster.describePlacement());
  }

  @Test
  void keepsThePromotedInstanceOnEqualScores() {
    TestCluster cluster =
        TestCluster.withNodes("n1", "n2").clone("c", instances(2).promoted(1).build(), "db");
    cluster.active("db:0", Role.UNPROMOTED, "n1").active("db:1", Role.PROMOTED, "n2");
    cluster.promotionScore("db:0", "n1", "10").promotionScore("db:1", "n2", "10");
    assertEquals("db:0@n1/Unpromoted db:1@n2/Promoted", cluster.describePlacement());
  }

  @Test
  void promotesNoOtherInstanceBesideAnUnmanagedOneWhateverTheCriteria() {
    CloneOptions withoutCriteria =
        new CloneOptions(
            "", 2, 1, 1, 1, 0, false, true, false, false, false, List.of(), List.of(), -1);
    TestCluster cluster = TestCluster.withNodes("n1", "n2").clone("c", withoutCriteria, "db");
    cluster.active("db:0", Role.UNPROMOTED, "n1").active("db:1", Role.PROMOTED, "n2");
    cluster.promotionScore("db:0", "n1", "10").promotionScore("db:1", "n2", "5");
    cluster.restrict("db:1", new PlacementRestriction.KeepCurrentNode("unmanaged"));
    assertEquals("db:0@n1/Unpromoted db:1@n2/Promoted", cluster.describePlacement());
  }

  @Test
  void defaultPromotionScoreCountsOnlyWhereNoneIsSet() {
    CloneOptions promotedByDefault =
        new CloneOptions(
            "",
            2,
            1,
            1,
            1,
            0,
            false,
            true,
            false,
            false,
            false,
            List.of(),
            List.of(PromotionCriterion.PROMOTION_SCORE),
            5);
    TestCluster cluster = TestCluster.withNodes("n1", "n2").clone("c", promotedByDefault, "db");
    cluster.active("db:0", Role.UNPROMOTED, "n1").active("db:1", Role.UNPROMOTED, "n2");
    cluster.promotionScore("db:0", "n1", "4");
    assertEquals("db:0@n1/Unpromoted db:1@n2/Promoted", cluster.describePlacement());
  }

  @Test
  void promotesWithoutPromotionScoreOnlyByConstraint() {
    TestCluster cluster =
        TestCluster.withNodes("n1", "n2").clone("c", instances(2).promoted(1).build(), "db");
    assertEquals("db:0@n1/Unpromoted db:1@n2/Unpromoted", cluster.describePlacement());
    cluster.promotedPreferences.add(
        new NodePreference(
            "c", "n2", new Score(50), NodePreference.PreferenceScope.LOCATION_CONSTRAINT, "test"));
    assertEquals("db:0@n1/Unpromoted db:1@n2/Promoted", cluster.describePlacement());
    cluster.options("c", defaults().groupColocation(0).neverPromoted().build());
    assertEquals(
        "db:0@n1/Unpromoted db:1@n2/Unpromoted",
        cluster.describePlacement(),
        "no instance may be promoted");
  }

  @Test
  void promotesNoFrozenInstance() {
    TestCluster cluster =
        TestCluster.withNodes("n1")
            .clone("c", instances(1).promoted(1).build(), "db")
            .promotionScore("db:0", "n1", "5");
    cluster.active("db:0", Role.UNPROMOTED, "n1");
    assertEquals("db:0@n1/Promoted", cluster.describePlacement());
    cluster.options("db:0", defaults().frozen().groupColocation(0).build());
    assertEquals("db:0@n1/Unpromoted", cluster.describePlacement());
  }

  @Test
  void placesDependentWithPromotedInstanceAndCountsItsScores() {
    TestCluster cluster =
        TestCluster.withNodes("n1", "n2")
            .clone("c", instances(2).promoted(1).build(), "db")
            .primitive("ip");
    cluster.promotionScore("db:0", "n1", "10").promotionScore("db:1", "n2", "5");
    cluster.active("db:0", Role.UNPROMOTED, "n1").active("db:1", Role.UNPROMOTED, "n2");
    cluster.colocate("ip", null, "c", Role.PROMOTED, "#uname", "INFINITY");
    assertEquals("db:0@n1/Promoted db:1@n2/Unpromoted ip@n1", cluster.describePlacement());
    cluster.prefers("ip", "n2", "100");
    assertEquals("db:0@n1/Unpromoted db:1@n2/Promoted ip@n2", cluster.describePlacement());
  }

  @Test
  void recordsPromotionScores() {
    TestCluster cluster =
        TestCluster.withNodes("n1")
            .clone("c", instances(2).promoted(1).build(), "db")
            .promotionScore("db:0", "n1", "10");
    assertEquals(
        "[db:0 n1 10, db:1  -INFINITY]",
        cluster.place().scores().stream()
            .filter(line -> line.step().equals(AllocationScore.PROMOTION))
            .map(line -> line.resource() + " " + line.node() + " " + line.score())
            .toList()
            .toString());
  }
}
