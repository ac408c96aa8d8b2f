package dev.drover.policy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.cib.CibReader;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.TransitionGraph;
import dev.drover.model.plan.TransitionGraph.ActionDependency;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.migration.MigratedFolder;
import dev.drover.rules.migration.fact.DependencyType;
import dev.drover.scheduler.Scheduler;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Each name of {@link DependencyType} leads to the calls of agents that it led to before. */
class DependencyAliasesTest {
  private static final Path TABLE = Path.of("src/test/resources/formats/dependency-types.txt");
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
  private static final Set<String> ACTIVE =
      Set.of("runs", "stops", "moves", "migrates", "failed", "stuck", "held", "unmanaged");

  private static final String RULE =
      """
      import dev.drover.model.fact.*;
      import java.util.Set;

      rule "A resource follows its partner as its options say"
      when
        Resource($b : id, $type : option("x-type"), $first : option("x-first"), $next : option("x-next"))
        Resource($a : id, id == "a-" + $type, id != $b)
      then
        insertLogical(new TaskOrder($a, $first, $b, $next, Set.of(DependencyType.valueOf($type))));
      end
      """;

  @TestFactory
  Stream<DynamicTest> aliasesHaveTheirFormerEffects(@TempDir Path policy) throws IOException {
    MigratedFolder.write(policy, Map.of("policy.yaml", "", "6-order/a.drl", RULE));
    Scheduler scheduler = ShippedRules.scheduler(RuleEngine.load(policy, null));
    return Stream.of(Files.readString(TABLE).split("\n\n"))
        .filter(block -> !block.startsWith("#"))
        .map(block -> block.lines().toList())
        .map(lines -> DynamicTest.dynamicTest(lines.get(0), () -> check(scheduler, lines)));
  }

  private static void check(Scheduler scheduler, List<String> lines) throws Exception {
    String[] situation = lines.get(0).split("\\W+", -1);
    Cluster cluster = new Cluster();
    cluster.add("off", "disabled", "");
    cluster.add("stuck", "stuck", "");
    Map<DependencyType, String> expected = new EnumMap<>(DependencyType.class);
    for (DependencyType type : DependencyType.values()) {
      cluster.add("a-" + type, situation[1], "");
      cluster.add(
          "b-" + type,
          situation[3],
          "x-type=%s x-first=%s x-next=%s".formatted(type, situation[0], situation[2]));
      expected.put(type, lines.get(1).strip());
    }
    for (String line : lines.subList(2, lines.size())) {
      String[] callsAndNames = line.strip().split(": ", -1);
      for (String name : callsAndNames[1].replace("!", "").split(" ", -1)) {
        expected.put(DependencyType.valueOf(name), callsAndNames[0]);
      }
    }

    byte[] cib = cluster.toXml().getBytes(UTF_8);
    TransitionGraph graph =
        scheduler
            .decide(CibReader.read(new ByteArrayInputStream(cib), "cib", warning -> {}), NOW)
            .transition();

    Map<DependencyType, String> actual = new EnumMap<>(DependencyType.class);
    expected.keySet().forEach(type -> actual.put(type, describe(graph, type)));
    assertThat(actual).containsAllEntriesOf(expected);
  }

  private static String describe(TransitionGraph graph, DependencyType type) {
    List<Action> first = calls(graph, "a-" + type);
    List<Action> next = calls(graph, "b-" + type);
    boolean isOrdered =
        first.stream().anyMatch(a -> next.stream().anyMatch(b -> leadsTo(graph, a.id(), b.id())));
    return tasks(first) + (isOrdered ? " < " : " | ") + tasks(next);
  }

  private static List<Action> calls(TransitionGraph graph, String resource) {
    return graph.executedActions().stream()
        .filter(action -> resource.equals(action.resource()) && action.intervalMs() == 0)
        .filter(action -> action.kind() == ExecutorKind.RESOURCE)
        .toList();
  }

  private static String tasks(List<Action> calls) {
    String tasks =
        calls.stream().map(call -> call.task().text()).sorted().collect(Collectors.joining(" "));
    return tasks.isEmpty() ? "-" : tasks.replace("migrate_from migrate_to stop", "migrate");
  }

  private static boolean leadsTo(TransitionGraph graph, int first, int next) {
    return first == next
        || graph.dependencies().stream()
            .filter(dependency -> dependency.before() == first)
            .map(ActionDependency::after)
            .anyMatch(later -> leadsTo(graph, later, next));
  }

  /** Returns the history of a resource with one result. */
  static String history(String id, String task, int code, int expectedCode) {
    return """
    <lrm_resource id='%1$s' class='ocf' provider='pacemaker' type='Dummy'>
      <lrm_rsc_op id='%1$s_last_0' operation_key='%1$s_%2$s_0' operation='%2$s' call-id='1' rc-code='%3$d'
          op-status='0' interval='0' transition-key='1:1:%4$d:x'/>
    </lrm_resource>\
    """
        .formatted(id, task, code, expectedCode);
  }

  /** Two nodes without fencing. Active resources are on the first. */
  private static final class Cluster {
    private final StringBuilder resources = new StringBuilder();
    private final StringBuilder constraints = new StringBuilder();
    private final StringBuilder firstHistory = new StringBuilder();
    private final StringBuilder secondHistory = new StringBuilder();

    void add(String id, String state, String ownOptions) {
      String options =
          switch (state) {
            case "disabled", "stops", "held" -> "target-role=Stopped";
            case "migrates" -> "allow-migrate=true";
            case "unmanaged" -> "is-managed=false";
            default -> "is-managed=true";
          };
      resources.append(
          "<primitive id='%s' class='ocf' provider='pacemaker' type='Dummy'><meta_attributes id='%1$s-m'>"
              .formatted(id));
      for (String option : (options + " " + ownOptions).strip().split(" ", -1)) {
        String[] pair = option.split("=", -1);
        resources.append(
            "<nvpair id='%1$s-%2$s' name='%2$s' value='%3$s'/>".formatted(id, pair[0], pair[1]));
      }
      resources.append("</meta_attributes></primitive>");
      String node = Set.of("moves", "migrates", "elsewhere").contains(state) ? "n2" : "n1";
      constraints.append(
          "<rsc_location id='%1$s-l' rsc='%1$s' node='%2$s' score='100'/>".formatted(id, node));
      if (state.equals("waits")) {
        constraints.append("<rsc_order id='%1$s-o' first='off' then='%1$s'/>".formatted(id));
      } else if (state.equals("held")) {
        constraints.append("<rsc_order id='%1$s-o' first='%1$s' then='stuck'/>".formatted(id));
      }
      String inactive = history(id, "monitor", 7, 7);
      firstHistory.append(
          switch (state) {
            case "stuck" -> history(id, "stop", 1, 0);
            case "failed" -> history(id, "monitor", 1, 7);
            default -> ACTIVE.contains(state) ? history(id, "start", 0, 0) : inactive;
          });
      secondHistory.append(inactive);
    }

    String toXml() {
      String node =
          """
          <node_state id='%1$s' uname='%1$s' in_ccm='true' crmd='online' join='member' expected='member'>
            <lrm id='%1$s'><lrm_resources>%2$s</lrm_resources></lrm>
          </node_state>\
          """;
      return """
      <cib have-quorum='1' dc-uuid='n1'>
        <configuration>
          <crm_config><cluster_property_set id='o'>
            <nvpair id='f' name='stonith-enabled' value='false'/>
          </cluster_property_set></crm_config>
          <nodes><node id='n1' uname='n1'/><node id='n2' uname='n2'/></nodes>
          <resources>%s</resources>
          <constraints>%s</constraints>
        </configuration>
        <status>%s%s</status>
      </cib>\
      """
          .formatted(
              resources,
              constraints,
              node.formatted("n1", firstHistory),
              node.formatted("n2", secondHistory));
    }
  }
}
