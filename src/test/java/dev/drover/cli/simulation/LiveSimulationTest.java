package dev.drover.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.report.transition.ChangeReport;
import dev.drover.loading.DefaultScheduler;
import dev.drover.loading.SimulationInput;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.ClusterState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LiveSimulationTest {
  private static final Instant NOW = Instant.parse("2026-01-31T03:00:00Z");

  @Test
  void cleanupStartsAResourceWhoseProbeCouldNotRun(@TempDir Path folder) throws Exception {
    String cib =
        """
        <cib have-quorum="1"><configuration>
          <crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
          <nodes><node id="1" uname="n1"/></nodes>
          <resources><primitive id="mail" class="ocf" provider="pacemaker" type="Dummy"/></resources>
          <constraints/>
        </configuration><status>
          <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="1"><lrm_resources>
            <lrm_resource id="mail" class="ocf" provider="pacemaker" type="Dummy">
              <lrm_rsc_op id="mail_last_0" operation_key="mail_monitor_0" operation="monitor" call-id="1" rc-code="2" op-status="0" interval="0"
                transition-key="1:1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx"/>
            </lrm_resource>
          </lrm_resources></lrm></node_state>
        </status></cib>
        """;
    ClusterState state =
        SimulationInput.read(Files.writeString(folder.resolve("cib.xml"), cib)).cluster();
    Decision before = DefaultScheduler.create().decide(state, NOW);

    Decision after =
        DefaultScheduler.create()
            .decide(LiveSimulation.cleanUp(state, before.assessment(), "mail"), NOW);

    assertThat(ChangeReport.of(before)).doesNotContain("Start");
    assertThat(ChangeReport.of(after)).containsPattern("Start +mail");
  }
}
