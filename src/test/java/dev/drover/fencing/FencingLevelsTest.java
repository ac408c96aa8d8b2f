package dev.drover.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.devices.FenceAgentAction;
import dev.drover.fencing.FencingResult.Certainty;
import dev.drover.fencing.FencingResult.DeviceAttempt;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests fencing with levels. */
class FencingLevelsTest {
  private final FencingTestSetup setup = new FencingTestSetup();

  @Test
  void triesNextLevelAfterDeviceTimeout() {
    setup
        .addPowerSwitch("a", "pcmk_reboot_timeout", "20s")
        .addPowerSwitch("b")
        .addLevel(1, "a")
        .addLevel(2, "b");
    setup.fenceAgents.setAnswers("fence_a reboot", FakeFenceAgents.NEVER_ENDS);
    FencingResult result = setup.runRequest(FenceAgentAction.REBOOT);
    assertEquals(Certainty.SUCCEEDED, result.certainty());
    assertEquals(List.of("b"), result.devices());
    assertEquals(List.of("0 fence_a reboot n1", "20 fence_b reboot n1"), setup.fenceAgents.calls());
  }

  @Test
  void triesLevelsInOrderOfIndex() {
    setup.addPowerSwitch("a").addPowerSwitch("b").addLevel(9, "a").addLevel(2, "b");
    assertEquals(List.of("b"), setup.runRequest(FenceAgentAction.OFF).devices());
  }

  @Test
  void turnsAllDevicesOffBeforeOn() {
    setup.addPowerSwitch("a").addPowerSwitch("b").addLevel(1, "a", "b");
    FencingResult result = setup.runRequest(FenceAgentAction.REBOOT);
    assertEquals(
        List.of("0 fence_a off n1", "0 fence_b off n1", "0 fence_a on n1", "0 fence_b on n1"),
        setup.fenceAgents.calls());
    assertEquals(List.of("a", "b"), result.devices());
  }

  @Test
  void succeedsIfNodeIsOffButCannotBeTurnedOn() {
    setup.addPowerSwitch("a").addPowerSwitch("b").addLevel(1, "a", "b");
    setup.fenceAgents.setAnswers("fence_a on", FakeFenceAgents.FAILURE);
    FencingResult result = setup.runRequest(FenceAgentAction.REBOOT);
    assertEquals(Certainty.SUCCEEDED, result.certainty());
    assertEquals(
        "`a`: on failed after 1000 ms: no power switch there", result.attempts().get(2).toString());
    assertEquals("1 fence_b on n1", setup.fenceAgents.calls().get(4));
  }

  @Test
  void failsLevelIfOneDeviceFails() {
    setup
        .addPowerSwitch("a")
        .addPowerSwitch("b")
        .addPowerSwitch("c")
        .addLevel(1, "a", "b")
        .addLevel(2, "c");
    setup.fenceAgents.setAnswers("fence_b off", FakeFenceAgents.FAILURE);
    assertEquals(List.of("a", "c"), setup.runRequest(FenceAgentAction.REBOOT).devices());
    assertEquals(
        List.of("0 fence_a off n1", "0 fence_b off n1", "1 fence_b off n1", "1 fence_c reboot n1"),
        setup.fenceAgents.calls());
  }

  @Test
  void doesNotTurnOnDevicesThatRequireUnfencing() {
    setup
        .addPowerSwitch("a")
        .addDevice("b")
        .addDevice("c", "pcmk_reboot_action", "off")
        .addLevel(1, "a", "b", "c");
    setup
        .fenceAgents
        .addAgent("fence_b", "port", "on*", "off")
        .addAgent("fence_c", "port", FencingTestSetup.POWER_SWITCH_ACTIONS);
    assertEquals(Certainty.ISOLATED, setup.runRequest(FenceAgentAction.REBOOT).certainty());
    assertEquals(
        List.of("0 fence_a off n1", "0 fence_b off n1", "0 fence_c off n1", "0 fence_a on n1"),
        setup.fenceAgents.calls());
  }

  @Test
  void agentThatUnfencesItsOwnMachineRunsOnlyOnTheTarget() {
    setup.addDevice("a").addPowerSwitch("b").fenceAgents.addAgent("fence_a", "port", "on@*", "off");
    assertEquals(Certainty.FAILED, setup.runRequest(FenceAgentAction.ON).certainty());
    assertEquals(List.of(), setup.fenceAgents.calls());

    setup.localNode = "n1";
    assertEquals(Certainty.SUCCEEDED, setup.runRequest(FenceAgentAction.ON).certainty());
    assertEquals(List.of("3600 fence_a on n1"), setup.fenceAgents.calls());
  }

  @Test
  void powerSwitchDoesNotUnfenceInPlaceOfADeviceThatCannotBeAsked() {
    setup.addDevice("a", "pcmk_host_list", "").addPowerSwitch("b");
    setup
        .fenceAgents
        .addAgent("fence_a", "port", "on*", "off", "status")
        .setAnswers("fence_a status", FakeFenceAgents.FAILURE);
    assertEquals(Certainty.FAILED, setup.runRequest(FenceAgentAction.ON).certainty());
  }

  @Test
  void doesNotTurnOnDevicesThatDoNotCutPower() {
    setup.addDevice("a").addDevice("b").addLevel(1, "a", "b");
    setup
        .fenceAgents
        .addAgent("fence_a", "port", "on", "off")
        .addAgent("fence_b", "port", "on", "off");
    setup.runRequest(FenceAgentAction.REBOOT);
    assertEquals(List.of("0 fence_a off n1", "0 fence_b off n1"), setup.fenceAgents.calls());
  }

  @Test
  void skipsLevelIfOneDeviceCannotFenceNode() {
    setup.addPowerSwitch("a").addPowerSwitch("b", "pcmk_host_list", "n2").addPowerSwitch("c");
    setup.addLevel(1, "a", "b").addLevel(2, "a", "gone").addLevel(3, "c");
    FencingResult result = setup.runRequest(FenceAgentAction.REBOOT);
    assertEquals(List.of("0 fence_c reboot n1"), setup.fenceAgents.calls());
    assertEquals(
        List.of(
            "`b`: reboot skipped: `n1` is not in its pcmk_host_list or pcmk_host_map",
            "`gone`: reboot skipped: this node has no fencing device of that name",
            "`c`: reboot succeeded after 0 ms"),
        result.attempts().stream().map(DeviceAttempt::toString).toList());
  }

  @Test
  void usesOnlyDevicesOfLevels() {
    setup.addPowerSwitch("a").addPowerSwitch("b").addLevel(1, "a");
    setup.fenceAgents.setAnswers("fence_a reboot", FakeFenceAgents.FAILURE);
    assertEquals(Certainty.FAILED, setup.runRequest(FenceAgentAction.REBOOT).certainty());
    assertEquals(List.of("0 fence_a reboot n1", "1 fence_a reboot n1"), setup.fenceAgents.calls());
  }

  @Test
  void levelsOfRequestReplaceConfiguredOnes() {
    setup.addPowerSwitch("a").addPowerSwitch("b").addPowerSwitch("c").addLevel(1, "a");
    setup.fenceAgents.setAnswers("fence_c off", FakeFenceAgents.FAILURE);
    List<List<String>> levels = List.of(List.of("c"), List.of("gone"), List.of("b"));
    assertEquals(List.of("b"), setup.runRequest(FenceAgentAction.OFF, levels).devices());
    assertEquals(
        List.of("0 fence_c off n1", "1 fence_c off n1", "1 fence_b off n1"),
        setup.fenceAgents.calls());
  }
}
