package dev.drover.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.explanation.OnDemandExplanation;
import dev.drover.format.yaml.ClusterFiles;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.task.Task;
import dev.drover.rules.RuleFolderWriter;
import dev.drover.rules.TestRuleEngines;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.StageNames;
import dev.drover.scheduler.facts.OptionDefaults;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests conclusions that the shipped rules never make, with a few small rules. */
class UnusualConclusionsTest {
  @TempDir private Path temp;

  @ParameterizedTest
  @CsvSource({"a, b", "b, a"})
  void highestPriorityCountsWhateverTheFileNames(String lowFile, String highFile) throws Exception {
    Decision decision =
        decide(
            "4-place/" + lowFile + ".drl",
            fact("Low", "Resource(id == \"web\")", "Priority(\"web\", 1)"),
            "4-place/" + highFile + ".drl",
            fact("High", "Resource(id == \"web\")", "Priority(\"web\", 9)"),
            "4-place/c.drl",
            fact("Between", "Resource(id == \"db\")", "Priority(\"db\", 5)"));
    assertEquals(List.of("web", "db"), decision.transition().placementOrder());
  }

  /** Each colocation leaves one node, and the first one that is applied wins. */
  @ParameterizedTest
  @CsvSource({"a, b", "b, a"})
  void colocationsOfSameResourcesApplyInOneOrderWhateverTheFileNames(
      String rackFile, String zoneFile) throws Exception {
    String colocation =
        "Colocation(\"x\", \"web\", null, \"db\", null, \"%s\", new dev.drover.model.Score(-5), false)";
    Decision decision =
        decideAbout(
            """
            nodes:
              n1: {attributes: {rack: r1, zone: z1}}
              n2: {attributes: {rack: r2, zone: z1}}
              n3: {attributes: {rack: r1, zone: z2}}
            """,
            "3-score/" + rackFile + ".drl",
            fact("Rack", "Resource(id == \"web\")", colocation.formatted("rack")),
            "3-score/" + zoneFile + ".drl",
            fact("Zone", "Resource(id == \"web\")", colocation.formatted("zone")),
            "3-score/c.drl",
            fact("Elsewhere", "Resource(id == \"db\")", "Ban(\"db\", \"n2\", \"x\")"),
            "3-score/d.drl",
            fact("Also", "Resource(id == \"db\")", "Ban(\"db\", \"n3\", \"x\")"));
    assertEquals("n1", decision.placements().get("db").node());
    assertEquals("n2", decision.placements().get("web").node());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      value = {
        "Ban(\"wob\", \"n1\", \"x\") ~ found `wob`, expected the id of a resource in Ban[resource=wob, node=n1, reason=x] in rule `Own`",
        "StartNotBefore(\"wob\", 60, \"x\") ~ found `wob`, expected the id of a resource in StartNotBefore[",
        "BanUntil(\"wob\", \"n1\", 0, \"x\") ~ found `wob`, expected the id of a resource in BanUntil[",
        "Ban(null, \"n1\", \"x\") ~ found `Ban[resource=null, node=n1, reason=x]`, expected a value instead of `null` in rule `Own`",
        "PlacementStrategy(dev.drover.model.Score.ZERO, true, null, null, null) ~ found `PlacementStrategy[minimumScore=0, capacityCounts=true, capacityScope=null, nodeCriteria=null, resourceCriteria=null]`, expected a value instead of `null` in rule `Own`",
      })
  void errorBecauseOfAConclusionNamesItsRule(String conclusion, String message) {
    String rule = fact("Own", "Resource(id == \"web\")", conclusion);
    InvalidRulesException problem =
        assertThrows(InvalidRulesException.class, () -> decide("3-score/own.drl", rule));
    assertTrue(problem.getMessage().contains(message), problem.getMessage());
  }

  @Test
  void fencingLevelsWithOneNumberCountTogether() throws Exception {
    String node = "Node($n : id, name == \"n1\")";
    Decision decision =
        decide(
            "7-execute/own.drl",
            fact("Last", node, "NodeFencingLevel($n, 2, List.of(\"a\"))"),
            "7-execute/own-2.drl",
            fact("Second", node, "NodeFencingLevel($n, 1, List.of(\"c\"))"),
            "7-execute/own-3.drl",
            fact("First", node, "NodeFencingLevel($n, 1, List.of(\"b\", \"d\"))"),
            "7-execute/own-4.drl",
            fact("Empty", node, "NodeFencingLevel($n, 3, List.of())"),
            "7-execute/own-5.drl",
            fact("Null", node, "NodeFencingLevel($n, 1, null)"));
    assertEquals(
        Map.of("n1", List.of(List.of("b", "d", "c"), List.of("a"), List.of())),
        decision.executionPolicy().fencingLevels());
  }

  @Test
  void nodesAreFencedInTheOrderOfTheirHistoriesHoweverManyThereAre() throws Exception {
    Decision decision =
        decideAbout(
            "nodes: [n1, n2, n3]\n",
            "2-fence/own.drl",
            fact("First", "Node($n : id, name == \"n1\")", fence("1000000")),
            "2-fence/own-2.drl",
            fact("Second", "Node($n : id, name == \"n2\")", fence("1, 2000001")),
            "2-fence/own-3.drl",
            fact("Third", "Node($n : id, name == \"n3\")", fence("1, 1000001")));
    assertEquals(
        List.of("stonith-n3-reboot", "stonith-n2-reboot", "stonith-n1-reboot"),
        decision.transition().actions().stream()
            .filter(action -> action.task() == Task.FENCE)
            .map(Action::key)
            .toList());
  }

  private static String fence(String rankAndPosition) {
    return "Fence($n, \"reboot\", \"x\", " + rankAndPosition + ")";
  }

  private Decision decide(String... namesAndTexts) throws Exception {
    return decideAbout("nodes: [n1]\n", namesAndTexts);
  }

  private Decision decideAbout(String nodes, String... namesAndTexts) throws Exception {
    Path rules = RuleFolderWriter.writeFolder(temp.resolve("rules"), namesAndTexts);
    for (String stage : StageNames.ALL) {
      RuleFolderWriter.writeFolder(rules, stage + "/empty.drl", "");
    }
    RuleFolderWriter.writeFolder(
        rules, "2-fence/usable.drl", fact("Usable nodes", "Node($n : id)", "Usable($n)"));
    Path cluster =
        Files.writeString(
            temp.resolve("c.yaml"),
            nodes
                + """
                resources:
                  - {primitive: db, agent: "ocf:test:service"}
                  - {primitive: web, agent: "ocf:test:service"}
                """);
    return new Scheduler(
            TestRuleEngines.loadUncached(rules),
            new OptionDefaults(Map.of(), Set.of()),
            OnDemandExplanation::addTo)
        .decide(ClusterFiles.read(cluster), Instant.EPOCH);
  }

  private static String fact(String name, String condition, String conclusion) {
    String imports =
        Stream.of(
                "Ban",
                "BanUntil",
                "Colocation",
                "Fence",
                "Node",
                "NodeFencingLevel",
                "PlacementStrategy",
                "Priority",
                "Resource",
                "StartNotBefore",
                "Usable")
            .map("import dev.drover.model.fact.%s;\n"::formatted)
            .collect(Collectors.joining());
    return "import java.util.List;\n"
        + imports
        + RuleFolderWriter.ruleText(name, condition, "insertLogical(new " + conclusion + ");");
  }
}
