package dev.drover.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.format.cib.CibReader;
import dev.drover.model.status.ClusterState;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which instance of an anonymous clone with two instances a history belongs to. */
class AnonymousInstancesTest {
  private static final String CIB =
      """
      <cib have-quorum="1"><configuration>
        <nodes><node id="a" uname="a"/><node id="b" uname="b"/></nodes>
        <resources><clone id="webs">
          <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
        </clone></resources>
      </configuration><status>%s%s</status></cib>
      """;

  @Test
  void stoppedHistoryLeavesItsInstanceFree() throws Exception {
    assertEquals(
        List.of("web:0 as web on [b]"), active(history("web", "stop"), history("web", "start")));
  }

  @Test
  void secondNameOnANodeGetsASurplusInstance() throws Exception {
    assertEquals(
        List.of("web:0 as web:7 on [a]", "web:1 as web on [b]", "web:2 as web:8 on [a]"),
        active(history("web:7", "start") + history("web:8", "start"), history("web", "start")));
  }

  @Test
  void stoppedHistoryDoesNotRenameARunningInstance() throws Exception {
    assertEquals(
        List.of("web:0 as web:7 on [a]"),
        active(history("web:7", "start") + history("web:8", "stop"), ""));
  }

  private static List<String> active(String onA, String onB) throws Exception {
    byte[] cib = CIB.formatted(node("a", onA), node("b", onB)).getBytes(StandardCharsets.UTF_8);
    ClusterState state = CibReader.read(new ByteArrayInputStream(cib), "x", warning -> {});
    return ShippedRules.scheduler(ShippedRules.rules())
        .decide(state, Instant.EPOCH)
        .assessment()
        .resources()
        .get(0)
        .primitives()
        .filter(each -> each.currentNode() != null)
        .map(each -> each.id() + " as " + each.historyName() + " on " + each.activeOn())
        .toList();
  }

  private static String node(String name, String histories) {
    return """
    <node_state id="%1$s" uname="%1$s" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="%1$s"><lrm_resources>%2$s</lrm_resources></lrm>
    </node_state>
    """
        .formatted(name, histories);
  }

  private static String history(String name, String operation) {
    return """
    <lrm_resource id="%1$s" class="ocf" provider="pacemaker" type="Dummy">
      <lrm_rsc_op id="%1$s_last_0" operation="%2$s" transition-key="1:0:0:x" call-id="2"
          rc-code="0" op-status="0" interval="0"/>
    </lrm_resource>
    """
        .formatted(name, operation);
  }
}
