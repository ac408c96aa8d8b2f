package dev.drover.format.report.transition;

import static dev.drover.model.plan.NodeAssessmentBuilder.node;
import static dev.drover.model.plan.ResourceAssessmentBuilder.cloneOf;
import static dev.drover.model.plan.ResourceAssessmentBuilder.primitive;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.model.Score;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision.AllocationScore;
import dev.drover.model.plan.DecisionBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class TransitionReportsTest {
  private final DecisionBuilder decision = new DecisionBuilder().nodes(node("a"), node("b"));

  @Test
  void writesGraphvizGraph() {
    decision
        .resource(primitive("p").activeOn("a"))
        .resource(primitive("q"))
        .resource(primitive("u").activeOn("a").unmanaged());
    decision.resource(cloneOf("web-clone", primitive("web:0").activeOn("a").historyName("web")));
    decision.neededAction("p", "stop", "a", null);
    decision.blockedAction("q", "start", null, null);
    decision.fencing(ExecutorKind.FENCE, "b", "reboot", null);
    decision.action(
        ExecutorKind.PSEUDO, "web-clone_stop_0", "web-clone", "stop", 0, null, true, true, null);
    decision.neededAction("web:0", "stop", "a", null);
    decision.unneededAction("p", "start", "a");
    decision.blockedAction("u", "stop", "a", null);
    decision.action(
        ExecutorKind.CLUSTER, "do_shutdown-a", null, "do_shutdown", 0, "a", true, true, null);
    decision.action(
        ExecutorKind.RESOURCE, "p_monitor_5000", "p", "cancel", 5000, "a", true, true, null);
    decision
        .dependency(4, 5, true)
        .dependency(3, 1, true)
        .dependency(1, 2, false)
        .dependency(6, 1, false)
        .dependency(5, 4, false);
    assertEquals(
        """
         digraph "g" {
        "Cancel p_monitor_5000 a" [ style=bold color="green" fontcolor="black"]
        "do_shutdown a" [ style=bold color="green" fontcolor="black"]
        "p_stop_0 a" -> "q_start_0 <none>" [ style = dashed]
        "p_stop_0 a" [ style=bold color="green" fontcolor="black"]
        "q_start_0 <none>" [ style=dashed color="red" fontcolor="black"]
        "stonith 'reboot' b" -> "p_stop_0 a" [ style = bold]
        "stonith 'reboot' b" [ style=bold color="green" fontcolor="black"]
        "web-clone_stop_0" -> "web_stop_0 a" [ style = bold]
        "web-clone_stop_0" [ style=bold color="green" fontcolor="orange"]
        "web_stop_0 a" -> "web-clone_stop_0" [ style = dashed]
        "web_stop_0 a" [ style=bold color="green" fontcolor="black"]
        }
        """,
        GraphvizReport.of(decision.build()));
  }

  @Test
  void writesOneSynapseForEachAction() {
    decision.resource(cloneOf("web-clone", primitive("web:0").activeOn("a").historyName("web")));
    decision.neededAction("web:0", "stop", "a", null);
    decision.action(ExecutorKind.RESOURCE, "web:0", "monitor", 10_000, "a", true, true, null);
    decision.blockedAction("web:0", "start", "b", null);
    decision.dependency(1, 2, true).dependency(2, 1, false);
    assertEquals(
        """
        <transition_graph transition_id="0">
          <synapse id="0">
            <action_set>
              <rsc_op id="1" operation="stop" operation_key="web_stop_0" internal_operation_key="web:0_stop_0"\
         on_node="a" on_node_uuid="id-a">
                <primitive id="web" long-id="web:0" class="ocf" provider="acme" type="shop"/>
                <attributes/>
              </rsc_op>
            </action_set>
            <inputs>
            </inputs>
          </synapse>
          <synapse id="1">
            <action_set>
              <rsc_op id="2" operation="monitor" operation_key="web_monitor_10000"\
         internal_operation_key="web:0_monitor_10000" on_node="a" on_node_uuid="id-a">
                <primitive id="web" long-id="web:0" class="ocf" provider="acme" type="shop"/>
                <attributes CRM_meta_interval="10000"/>
              </rsc_op>
            </action_set>
            <inputs>
              <trigger>
                <rsc_op id="1" operation="stop" operation_key="web_stop_0" internal_operation_key="web:0_stop_0"\
         on_node="a" on_node_uuid="id-a"/>
              </trigger>
            </inputs>
          </synapse>
        </transition_graph>
        """,
        TransitionGraphXml.of(decision.build()));
  }

  @Test
  void listsGuestNodesOfFencedHostAsDown() {
    decision.nodes(node("box").guestOf("vm")).resource(primitive("vm").activeOn("b"));
    decision
        .fencing(ExecutorKind.FENCE, "b", "reboot", null)
        .fencing(ExecutorKind.FENCE, "a", "on", null);
    String xml = TransitionGraphXml.of(decision.build());
    assertTrue(
        xml.contains(
            """
                    <attributes CRM_meta_stonith_action="reboot"/>
                    <downed>
                      <node id="id-b"/>
                      <node id="id-box"/>
                    </downed>
            """),
        xml);
    assertFalse(xml.contains("<node id=\"id-a\"/>"), xml);
  }

  @Test
  void listsRemoteNodeAsDownUnlessItsConnectionMigrates() {
    decision.nodes(node("far").remote()).resource(primitive("far").activeOn("a"));
    decision.neededAction("far", "stop", "a", null).neededAction("far", "migrate_from", "b", null);
    assertThat(TransitionGraphXml.of(decision.build())).contains("<node id=\"id-far\"/>");
    decision.dependency(2, 1, true);
    assertThat(TransitionGraphXml.of(decision.build())).doesNotContain("<downed>");
  }

  @Test
  void sortsScores() {
    assertEquals(
        """

        place: p allocation score on a: -INFINITY
        place: p allocation score on b: 7
        p promotion score (inactive): 0
        p promotion score on b: INFINITY
        """
            .lines()
            .sorted()
            .map(line -> line + "\n")
            .reduce("", String::concat),
        ScoreReport.of(
            List.of(
                new AllocationScore("place", "p", "b", new Score(7)),
                new AllocationScore(AllocationScore.PROMOTION, "p", "", Score.ZERO),
                new AllocationScore("place", "p", "a", Score.MINUS_INFINITY),
                new AllocationScore(AllocationScore.PROMOTION, "p", "b", Score.INFINITY))));
  }
}
