package dev.drover.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.devices.FenceAgentAction;
import dev.drover.fencing.FencingResult.Certainty;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests devices that switch nothing, although their agents offer every action. */
class ObservingDevicesTest {
  private static final String PING = "heuristics_ping";

  private final FencingTestSetup setup = new FencingTestSetup();

  @ParameterizedTest
  @ValueSource(strings = {PING, "crosslink", "compute", "evacuate", "ack_manual"})
  void aloneItIsNoDevice(String agent) {
    setup.addPowerSwitch(agent);

    FencingResult result = setup.runRequest(FenceAgentAction.REBOOT);

    assertThat(result.certainty()).isEqualTo(Certainty.FAILED);
    assertThat(result.reason()).contains("only observes");
    assertThat(setup.runRequest(FenceAgentAction.OFF).certainty()).isEqualTo(Certainty.FAILED);
    assertThat(setup.createExecutor().hasDeviceFor("n1", Set.of(), FencingTestSetup.TIMEOUT))
        .isCompletedWithValue(false);
    assertThat(canCutPower(Set.of())).isFalse();
  }

  @Test
  void withoutLevelsThePowerDeviceIsUsed() {
    setup.addPowerSwitch(PING).addPowerSwitch("a");

    assertThat(setup.runRequest(FenceAgentAction.REBOOT).devices()).containsExactly("a");
  }

  @Test
  void itsOwnLevelIsNoFallback() {
    setup.addPowerSwitch("a").addPowerSwitch(PING).addLevel(1, "a").addLevel(2, PING);
    setup.fenceAgents.setAnswers("fence_a reboot", FakeFenceAgents.FAILURE);

    assertThat(setup.runRequest(FenceAgentAction.REBOOT).certainty()).isEqualTo(Certainty.FAILED);
    assertThat(canCutPower(Set.of("a"))).isFalse();
  }

  @Test
  void rulesCannotMakeItCount() {
    setup.addPowerSwitch(PING).addPowerSwitch("crosslink");

    FencingResult result =
        setup.runRequest(FenceAgentAction.REBOOT, List.of(List.of(PING, "crosslink")));

    assertThat(result.certainty()).isEqualTo(Certainty.FAILED);
  }

  @Test
  void itGuardsThePowerDeviceOfItsLevel() {
    setup.addPowerSwitch(PING).addPowerSwitch("a").addLevel(1, PING, "a");
    assertThat(setup.runRequest(FenceAgentAction.REBOOT).certainty())
        .isEqualTo(Certainty.SUCCEEDED);
    assertThat(canCutPower(Set.of())).isTrue();
    assertThat(canCutPower(Set.of(PING))).isFalse();
    assertThat(setup.createExecutor().hasOnlyPowerDevices()).isCompletedWithValue(true);

    setup.fenceAgents.setAnswers("fence_heuristics_ping off", FakeFenceAgents.FAILURE);

    assertThat(setup.runRequest(FenceAgentAction.REBOOT).certainty()).isEqualTo(Certainty.FAILED);
    assertThat(setup.fenceAgents.calls())
        .filteredOn(call -> call.contains("fence_a off"))
        .hasSize(1);
  }

  @Test
  void itDoesNotRestoreTheAccessOfAnIsolatedNode() {
    setup.fenceAgents.addAgent("fence_san", "port", "on", "off");
    setup.addPowerSwitch(PING).addDevice("san").addLevel(1, PING, "san");

    assertThat(setup.runRequest(FenceAgentAction.REBOOT).certainty()).isEqualTo(Certainty.ISOLATED);
    assertThat(setup.fenceAgents.calls()).noneMatch(call -> call.contains("fence_san on"));
  }

  @Test
  void crashDumpStillCounts() {
    setup.fenceAgents.addAgent("fence_kdump", "nodename", "off");
    setup.addDevice("kdump");

    assertThat(setup.runRequest(FenceAgentAction.REBOOT).certainty())
        .isEqualTo(Certainty.SUCCEEDED);
  }

  private boolean canCutPower(Set<String> excluded) {
    return setup
        .createExecutor()
        .canCutPower("n1", null, excluded, FencingTestSetup.TIMEOUT)
        .join();
  }
}
