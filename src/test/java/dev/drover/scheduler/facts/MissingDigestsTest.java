package dev.drover.scheduler.facts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.cib.CibReader;
import dev.drover.model.AgentId;
import dev.drover.model.status.ClusterState;
import dev.drover.scheduler.digest.ParameterDigests;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the digests that a saved state gets for Pacemaker. */
class MissingDigestsTest {
  private static final String CIB =
      """
      <cib validate-with="pacemaker-3.9"><configuration><crm_config/><nodes><node id="1" uname="a"/></nodes>
      <resources><primitive id="web" class="ocf" provider="test" type="service"><operations>
        <op id="m" name="monitor" interval="10s" timeout="45s">
          <instance_attributes id="i"><nvpair id="l" name="OCF_CHECK_LEVEL" value="10"/></instance_attributes>
        </op>
      </operations></primitive></resources><constraints/></configuration>
      <status><node_state id="1" uname="a"><lrm id="1"><lrm_resources>
        <lrm_resource id="web" class="ocf" provider="test" type="service">
          <lrm_rsc_op id="web_monitor_10000" operation="monitor" call-id="2" rc-code="0" op-status="0" interval="10000"/>
        </lrm_resource>
      </lrm_resources></lrm></node_state></status></cib>
      """;

  @Test
  void digestHasTheConfiguredTimeoutAndParametersOfTheOperation() throws Exception {
    ClusterState state =
        CibReader.read(
            new ByteArrayInputStream(CIB.getBytes(StandardCharsets.UTF_8)),
            "cib.xml",
            warning -> {});
    String expected =
        ParameterDigests.digest(
            new ParameterDigests.DigestInput(
                AgentId.parse("ocf:test:service"),
                Map.of(),
                Map.of("OCF_CHECK_LEVEL", "10"),
                45_000,
                null),
            10_000);

    ClusterState saved =
        MissingDigests.add(
            state, Instant.parse("2026-01-01T00:00:00Z"), new OptionDefaults(Map.of(), Set.of()));

    assertThat(saved.status().nodes().get(0).history().get(0).operations().get(0).attributes())
        .containsEntry("op-digest", expected);
  }
}
