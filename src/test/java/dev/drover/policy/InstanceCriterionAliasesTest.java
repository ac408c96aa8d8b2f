package dev.drover.policy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.cib.CibReader;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.task.Task;
import dev.drover.rules.RuleEngine;
import dev.drover.scheduler.Scheduler;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The former names of criteria select the instance that they selected in release 0.3.0. */
class InstanceCriterionAliasesTest {
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

  private static final String RULE =
      """
      import dev.drover.model.fact.*;
      import java.util.List;

      rule "One criterion decides between two instances"
      when
        Resource(isClone(), $c : id, $name : option("x-criterion"))
      then
        insertLogical(new CloneOptions($c, 2, 1, 0, 0, 0, true, false, false, false, false,
            List.of(InstanceCriterion.valueOf($name)), List.of(), CloneOptions.NOT_PROMOTED));
      end
      """;

  /** Two instances, of which only one fits on the only node that is allowed. */
  private static final String CIB =
      """
      <cib have-quorum='1' dc-uuid='n1'>
        <configuration>
          <crm_config><cluster_property_set id='o'>
            <nvpair id='f' name='stonith-enabled' value='false'/>
          </cluster_property_set></crm_config>
          <nodes><node id='n1' uname='n1'/><node id='n2' uname='n2'/><node id='n3' uname='n3'/></nodes>
          <resources><clone id='c'>
            <meta_attributes id='m'>
              <nvpair id='x' name='x-criterion' value='%s'/>
              <nvpair id='u' name='globally-unique' value='true'/>
              <nvpair id='n' name='clone-max' value='2'/>
            </meta_attributes>
            <primitive id='r' class='ocf' provider='pacemaker' type='Dummy'/>
          </clone></resources>
          <constraints>
            <rsc_location id='l2' rsc='c' node='n2' score='-INFINITY'/>
            <rsc_location id='l3' rsc='c' node='n3' score='-INFINITY'/>
          </constraints>
        </configuration>
        <status>%s</status>
      </cib>\
      """;

  private static Scheduler scheduler;

  @BeforeAll
  static void loadPolicy(@TempDir Path policy) throws IOException {
    Files.writeString(
        policy.resolve("policy.yaml"),
        "disable: [\"A clone's instance limits follow from its options and its agents\"]");
    Files.writeString(Files.createDirectory(policy.resolve("1-assess")).resolve("a.drl"), RULE);
    scheduler = ShippedRules.scheduler(RuleEngine.load(policy, null));
  }

  /** An instance is given by the nodes on which it is active; `!` marks a failure. */
  @ParameterizedTest
  @CsvSource({
    "NOT_BANNED_FROM_CURRENT_NODE, n2,    none, r:1",
    "NOT_BANNED_FROM_CURRENT_NODE, n2 n3, n2,   r:0",
    "ACTIVE_ON_FEWER_NODES,        n2 n3, n2,   r:1",
    "ACTIVE_ON_FEWER_NODES,        n2 n3, n2!,  r:1",
    "ACTIVE_ON_FEWER_NODES,        n2!,   n2,   r:0",
    "ACTIVE_ON_FEWER_NODES,        n2,    none, r:0",
    "COLOCATION_SCORE,             n2,    none, r:0",
    "COLOCATION_SCORE,             n2 n3, n2,   r:0"
  })
  void aliasSelectsTheSameInstance(String criterion, String first, String second, String started)
      throws Exception {
    StringBuilder status = new StringBuilder();
    for (String node : List.of("n1", "n2", "n3")) {
      status.append(
          """
          <node_state id='%1$s' uname='%1$s' in_ccm='true' crmd='online' join='member' expected='member'>
            <lrm id='%1$s'><lrm_resources>%2$s%3$s</lrm_resources></lrm>
          </node_state>\
          """
              .formatted(node, history("r:0", first, node), history("r:1", second, node)));
    }
    byte[] cib = CIB.formatted(criterion, status).getBytes(UTF_8);

    List<Action> actions =
        scheduler
            .decide(CibReader.read(new ByteArrayInputStream(cib), "cib", warning -> {}), NOW)
            .transition()
            .executedActions();

    assertThat(actions)
        .filteredOn(action -> action.kind() == ExecutorKind.RESOURCE && action.task() == Task.START)
        .extracting(Action::resource)
        .containsExactly(started);
  }

  private static String history(String id, String activeNodes, String node) {
    int code = activeNodes.contains(node + "!") ? 1 : activeNodes.contains(node) ? 0 : 7;
    return DependencyAliasesTest.history(id, "monitor", code, 7);
  }
}
