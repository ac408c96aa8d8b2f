package dev.drover.simulator.exploration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.levels.TestLevel;
import dev.drover.loading.DefaultScheduler;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import dev.drover.scheduler.DecisionDetail;
import dev.drover.scheduler.IdlePeriodScheduler;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.reader.ScenarioReader;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the shipped policies and random edits with the built-in rules. Two separate explorations
 * judge whether a difference is missing, and replays judge those that are reported.
 */
@Tag(TestLevel.SWEEPS)
class ComparisonSweepTest {
  private static final long SEED = 118;
  private static final int EDITS = 10;
  private static final Path POLICIES = Path.of("docs/policies");
  private static final RuleEngine BUILT_IN = RuleEngine.load(BuiltInRules.path());
  private static final Explorer.Limits LIMITS =
      new Explorer.Limits(1, 10_000, Duration.ofHours(1), 1);

  /** An edit adds one of these conditions to a rule. */
  private static final List<String> CONDITIONS =
      List.of("not LastFencing()", "exists LastFencing()", "not LastLocation()");

  private static final String EDITED_CLUSTER =
      cluster(
          "[a, b]",
          """
          - group: site
            members:
              - {primitive: disk, agent: "systemd:disk"}
              - {primitive: web, agent: "systemd:web", operations: {monitor: 10s}}
          """);

  /** For each policy, a small cluster with the options that it reads. */
  private static final Map<String, String> CLUSTERS =
      Map.of(
          "failover-reserve",
          "options: {placement-strategy: utilization}\n"
              + cluster(
                  "{a: {utilization: {memory: 32}}, b: {utilization: {memory: 32}}}",
                  service("api", "x-keep-reserve: true", ", utilization: {memory: 30}")
                      + service("db", "x-keep-reserve: true", ", utilization: {memory: 30}")),
          "independent-sidecars",
          cluster(
              "[a, b]",
              """
              - group: site
                members:
                  - {primitive: main, agent: "systemd:main", options: {x-main: true}}
                  - {primitive: exporter, agent: "systemd:exporter", operations: {monitor: 10s}}
                  - {primitive: alerter, agent: "systemd:alerter"}
              """),
          "no-lagging-backup",
          cluster("[a, b]", service("web", "x-max-lag: 30", "")),
          "one-failover-per-hour",
          cluster("[a, b, c]", service("web", "x-failover-interval: 1h", "")),
          "quarantine",
          cluster("[a, b]", service("web", "x-quarantine: true", "")),
          "relieve-busy-node",
          cluster("[a, b]", service("web", "x-movable: true", "")),
          "restart-after-promotion",
          cluster(
              "[a, b]",
              """
              - {clone: db-clone, options: {promotable: true}, of: {primitive: db, agent: "ocf:heartbeat:Stateful"}}
              - {primitive: pool, agent: "systemd:pool", options: {x-restart-after-promotion: db-clone}}
              """),
          "start-last",
          cluster("[a, b]", service("web", "x-start-last: true", "") + service("db", "", ""))
              + "constraints: [{colocate: web, with: db, score: INFINITY}]\n",
          "wait-after-fencing",
          cluster("[a, b]", service("web", "x-wait-after-fencing: 2min", "")));

  /** These policies act only after several faults. */
  private static final Set<String> WITHOUT_EFFECT_OF_ONE_FAULT =
      Set.of("one-failover-per-hour", "quarantine", "relieve-busy-node");

  @TempDir private Path folder;

  private static String cluster(String nodes, String resources) {
    return """
    nodes: %s
    witnesses: [%s]
    resources:
    - {primitive: power, agent: "stonith:fence_apc"}
    %s\
    """
        .formatted(nodes, nodes.equals("[a, b, c]") ? "" : "w", resources);
  }

  private static String service(String name, String options, String more) {
    return "- {primitive: %s, agent: 'systemd:%s', operations: {monitor: 10s}, options: {%s}%s}\n"
        .formatted(name, name, options, more);
  }

  private record PlainRules(RuleEngine engine) implements ComparedSide.Rules {
    @Override
    public TransitionPlanner plannerOf(RuleEngine variant) {
      Scheduler scheduler = DefaultScheduler.withRules(variant);
      ThreadLocal<IdlePeriodScheduler> periods =
          ThreadLocal.withInitial(() -> new IdlePeriodScheduler(scheduler));
      return (state, now) -> periods.get().decideWithAgentCalls(state, now);
    }

    @Override
    public String positionOf(RuleDescription rule) {
      return engine.positionOf(rule);
    }
  }

  static List<String> policies() throws IOException {
    try (Stream<Path> folders = Files.list(POLICIES)) {
      return folders.map(policy -> policy.getFileName().toString()).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("policies")
  void policyDiffersAsTwoExplorationsDo(String name) throws IOException, InputException {
    Path policy = POLICIES.resolve(name);
    assertThat(CLUSTERS).containsKey(name);
    StartingPoint start = startOf(CLUSTERS.get(name));
    ComparedSide baseline = new ComparedSide(start, new PlainRules(BUILT_IN));
    ComparedSide changed =
        new ComparedSide(
            start.withAttributesOf(RuleFolder.readFiles(policy)),
            new PlainRules(RuleEngine.load(policy)));

    Comparison comparison = compareAndJudge(baseline, changed, CLUSTERS.get(name));

    if (!WITHOUT_EFFECT_OF_ONE_FAULT.contains(name)) {
      assertThat(comparison.differences()).isNotEmpty();
    }
    assertThat(compare(changed, changed).differences()).isEmpty();
  }

  @Test
  void editedRulesDifferAsTwoExplorationsDo() throws IOException, InputException {
    StartingPoint start = startOf(EDITED_CLUSTER);
    ComparedSide baseline = new ComparedSide(start, new PlainRules(BUILT_IN));
    Random random = new Random(SEED);
    List<String> names = new ArrayList<>(findRulesThatFire(start));
    Collections.shuffle(names, random);
    int withDifferences = 0;

    for (String name : names.subList(0, EDITS)) {
      RuleEngine edited = edit(name, CONDITIONS.get(random.nextInt(CONDITIONS.size())));
      ComparedSide changed = new ComparedSide(start, new PlainRules(edited));
      List<Difference> differences =
          compareAndJudge(baseline, changed, EDITED_CLUSTER).differences();
      CauseFinder causes = new CauseFinder(baseline, changed, LIMITS.time());
      for (Difference difference : differences) {
        assertThat(causes.explain(difference).causes().all())
            .extracting(Cause::name)
            .containsExactly(name);
      }
      System.out.println(differences.size() + " differences after an edit of: " + name);
      withDifferences += differences.isEmpty() ? 0 : 1;
    }

    assertThat(withDifferences).as("edits that change an outcome").isGreaterThanOrEqualTo(3);
  }

  /** An edit of any other rule could change nothing in this cluster. */
  private static Set<String> findRulesThatFire(StartingPoint start) {
    Set<String> names = new TreeSet<>();
    Scheduler observed =
        DefaultScheduler.withRules(BUILT_IN)
            .observedBy(facts -> facts.conclusions().forEach(each -> names.add(each.rule())));
    ScenarioSimulator simulator =
        new ScenarioSimulator(
            (state, now) -> observed.decideWithAgentCalls(state, now, DecisionDetail.DERIVATIONS),
            start.scenario());
    start.scenario().steps().forEach(simulator::runUnchecked);
    Fault loss = Fault.of(Fault.Kind.POWER_LOSS, new NodeEvent.LosesPower("b"));
    FaultSequence.EMPTY.plus(loss).steps().forEach(simulator::runUnchecked);
    names.removeIf(name -> BUILT_IN.catalogue().find(name).isEmpty());
    return names;
  }

  private static RuleEngine edit(String name, String condition) {
    RuleDescription rule = BUILT_IN.catalogue().find(name).orElseThrow();
    RuleFolder rules = BuiltInRules.read();
    String edited = rule.text().replaceFirst("(?m)^then$", "  " + condition + "\nthen");
    assertThat(edited).isNotEqualTo(rule.text());
    String file = rules.findFile(rule.file()).orElseThrow().text().replace(rule.text(), edited);
    return RuleEngine.load(rules.withTexts(Map.of(rule.file(), file)));
  }

  private static StartingPoint startOf(String cluster) throws InputException {
    return StartingPoint.of(
        "cluster",
        ClusterFileReader.read(cluster, "cluster.yaml"),
        ScenarioReader.DEFAULT_START_TIME,
        new PlainRules(BUILT_IN).plannerOf(BUILT_IN));
  }

  private static Comparison compare(ComparedSide baseline, ComparedSide changed) {
    Comparison comparison =
        Comparer.compare(baseline, changed, LIMITS, (faults, done, total, found) -> {});
    assertThat(comparison.coverage().hasReachedLimit()).isFalse();
    return comparison;
  }

  private Comparison compareAndJudge(ComparedSide baseline, ComparedSide changed, String cluster)
      throws IOException, InputException {
    Comparison comparison = compare(baseline, changed);
    new SeparateExplorations(baseline, changed, LIMITS).assertReportedIn(comparison);
    Path file = Files.writeString(folder.resolve("cluster.yaml"), cluster);
    for (Difference difference : comparison.differences()) {
      new ReplayedDifference(difference, baseline, changed, file).assertShown();
    }
    return comparison;
  }
}
