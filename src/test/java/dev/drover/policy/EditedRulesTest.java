package dev.drover.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.model.Role;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.TestRuleEngines;
import dev.drover.simulator.StepReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the next simulation uses an edited rule file without a build. Several tests share one
 * copy of the rules with edits that do not affect each other, because compiling a copy takes long.
 */
class EditedRulesTest {
  private static final Path PAIR = ScenarioRun.FOLDER.resolve("validator-pair");
  private static final Path PEER_FAILS = PAIR.resolve("peerservice-past-its-threshold.yaml");
  private static final Path MAKES_WAY = scenario("colocation/makes-way");
  private static final Path SCORES = scenario("placement/equal-and-negative-scores");
  private static final Path ROOM_FOR_GROUP = scenario("placement/room-for-the-whole-group");
  private static final Path PROMOTION = scenario("promotion/highest-promotion-score");
  private static final Path GROUP = scenario("groups/banned-member-moves-the-group");
  private static final Path PULLED = scenario("colocation/pulled-by-its-dependent");
  private static final Path PRIMARY_CANNOT_START = scenario("colocation/primary-cannot-start");

  @TempDir static Path temp;

  private static RuleEngine rules;
  private static RuleEngine otherRules;

  private static Path scenario(String name) {
    return ScenarioRun.FOLDER.resolve(name + ".yaml");
  }

  @BeforeAll
  static void editRules() throws IOException {
    RuleCopy copy = new RuleCopy(temp.resolve("rules"));
    copy.edit("3-score/failure-bans.drl", "count >= $limit)", "count >= 2)");
    copy.edit("4-place/strategy.drl", "NodeCriterion.CURRENT_NODE_IF_PREFERRED, ", "");
    copy.edit("4-place/strategy.drl", "Score.ZERO", "new Score(-10)");
    copy.edit("4-place/strategy.drl", "Scope.COLOCATED_RESOURCES", "Scope.RESOURCE");
    copy.edit("3-score/colocation.drl", "MakingWay(true)", "MakingWay(false)");
    copy.edit(
        "1-assess/clones.drl",
        "PromotionCriterion.PROMOTION_SCORE, PromotionCriterion.CURRENT_ROLE",
        "PromotionCriterion.CURRENT_ROLE, PromotionCriterion.PROMOTION_SCORE");
    rules = copy.load();

    RuleCopy other = new RuleCopy(temp.resolve("other-rules"));
    other.edit("1-assess/groups.drl", "($g, Score.INFINITY)", "($g, Score.ZERO)");
    other.edit("3-score/colocation.drl", "Pull($c.score())", "Pull(dev.drover.model.Score.ZERO)");
    other.edit("3-score/colocation.drl", "Needed($c.score().isInfinity())", "Needed(false)");
    Files.writeString(
        other.folder().resolve("4-place/strategy.drl"),
        """
        import dev.drover.model.fact.*;

        rule "By default, the node with fewer resources comes first"
        when
          ClusterOption(name == "placement-strategy", value == "default")
        then
          insertLogical(new PlacementStrategy(false, false, true));
        end
        """);
    String recipe = "4-place/small-nodes.drl";
    Files.writeString(other.folder().resolve(recipe), Recipes.files().get(recipe));
    otherRules = other.load();
  }

  @Test
  void groupsMayShareMachineWithoutColocationRules() throws IOException {
    // With a handover, its own rules would keep the groups apart.
    Files.copy(
        Path.of("src/test/simulation/validators/unprotected/validator-pair.yaml"),
        temp.resolve("cluster.yaml"));
    String text = Files.readString(PAIR.resolve("active-node-loses-power.yaml"));
    Path scenario =
        Files.writeString(
            temp.resolve("active-node-loses-power.yaml"),
            text.replace("  - never-signed-twice: peerservice\n", ""));
    assertTrue(holds(simulate(scenario, ShippedRules.rules())));

    RuleCopy copy = new RuleCopy(temp.resolve("no-colocations"));
    Files.delete(copy.folder().resolve("3-score/colocation.drl"));
    List<StepReport> reports = simulate(scenario, copy.load());

    assertFalse(holds(reports));
    assertTrue(
        reports.stream()
            .flatMap(step -> step.servicesAfter().values().stream())
            .anyMatch(EditedRulesTest::hasBothGroups),
        "Peer and Ctz run on one machine at the end of some step");
  }

  @Test
  void editedThresholdMovesGroupAfterSecondFailure() {
    assertEquals("pcmk1", nodeOfPeer(simulate(PEER_FAILS, ShippedRules.rules()).get(2)));
    assertEquals("pcmk2", nodeOfPeer(simulate(PEER_FAILS, rules).get(2)));
  }

  @Test
  void editedStrategyPrefersEmptierNodesAndAllowsNegativeScores() {
    assertTrue(holds(simulate(SCORES, ShippedRules.rules())));
    List<StepReport> reports = simulate(SCORES, rules);
    assertEquals(Set.of("a", "b"), machinesInUse(reports.get(2)), "web has left db and mail");
    assertTrue(reports.get(3).servicesAfter().get("b").containsKey("mail"));
  }

  @Test
  void editedStrategyPlacesGroupWhereOneMemberFits() {
    StepReport report = simulate(ROOM_FOR_GROUP, rules).get(0);
    assertEquals(Map.of("db", Role.STARTED), report.servicesAfter().get("a"));
  }

  @Test
  void editedCriteriaKeepTheRoleOfThePromotedInstance() {
    StepReport last = simulate(PROMOTION, rules).get(2);
    assertEquals(Role.PROMOTED, last.servicesBefore().get("b").get("engine"));
    assertEquals(last.servicesBefore(), last.servicesAfter());
  }

  @Test
  void editedColocationKeepsPrimaryWhereItIs() {
    assertTrue(holds(simulate(MAKES_WAY, ShippedRules.rules())));
    assertFalse(holds(simulate(MAKES_WAY, rules)));
    assertTrue(holds(simulate(PULLED, ShippedRules.rules())));
    assertEquals(Set.of("a"), machinesInUse(simulate(PULLED, otherRules).get(1)));
  }

  @Test
  void editedColocationStartsDependentWithoutPrimary() {
    assertEquals(
        Set.of(), machinesInUse(simulate(PRIMARY_CANNOT_START, ShippedRules.rules()).get(0)));
    assertEquals(Set.of("a"), machinesInUse(simulate(PRIMARY_CANNOT_START, otherRules).get(0)));
  }

  @Test
  void editedRuleSpreadsMembersOfGroup() {
    assertEquals(Set.of("a"), machinesInUse(simulate(GROUP, ShippedRules.rules()).get(0)));
    assertEquals(Set.of("a", "b"), machinesInUse(simulate(GROUP, otherRules).get(0)));
  }

  @Test
  void strategyWithTheUsualCriteriaKeepsRunningServicesWhereRulesLimitCapacity() {
    assertTrue(holds(simulate(Path.of("docs/recipes/small-nodes.yaml"), otherRules)));
  }

  @Test
  void pullWithWrongSignAndMinimumAboveZeroChangeNothing() throws IOException {
    RuleCopy copy = new RuleCopy(temp.resolve("wrong-values"));
    copy.edit(
        "3-score/colocation.drl", "Pull($c.score())", "Pull(dev.drover.model.Score.INFINITY)");
    copy.edit("4-place/strategy.drl", "Score.ZERO", "new Score(10)");
    RuleEngine edited = copy.load();
    assertTrue(holds(simulate(MAKES_WAY, edited)));
    assertTrue(holds(simulate(SCORES, edited)));
  }

  private static List<StepReport> simulate(Path scenario, RuleEngine rules) {
    return ScenarioRun.run(scenario, ShippedRules.scheduler(rules)).reports();
  }

  private static boolean holds(List<StepReport> reports) {
    return reports.stream().allMatch(StepReport::holds);
  }

  private static boolean hasBothGroups(Map<String, ?> running) {
    return running.containsKey("peerservice") && running.containsKey("ctzservice");
  }

  private static String nodeOfPeer(StepReport step) {
    return step.servicesAfter().entrySet().stream()
        .filter(machine -> machine.getValue().containsKey("peerservice"))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse("nowhere");
  }

  private static Set<String> machinesInUse(StepReport step) {
    return step.servicesAfter().entrySet().stream()
        .filter(machine -> !machine.getValue().isEmpty())
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** A copy of the shipped rules that a test edits. */
  private record RuleCopy(Path folder) {
    RuleCopy {
      try (Stream<Path> files = Files.walk(ShippedRules.RULES)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          Path copy = folder.resolve(ShippedRules.RULES.relativize(file).toString());
          Files.createDirectories(copy.getParent());
          Files.copy(file, copy);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    void edit(String file, String text, String replacement) throws IOException {
      String written = Files.readString(folder.resolve(file));
      assertTrue(written.contains(text), () -> "the text that this test edits: " + text);
      Files.writeString(folder.resolve(file), written.replace(text, replacement));
    }

    RuleEngine load() {
      return TestRuleEngines.loadUncached(folder);
    }
  }
}
