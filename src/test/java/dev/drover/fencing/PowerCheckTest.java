package dev.drover.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.devices.FenceAgentAction;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.fencing.FakeFenceAgents.Answer;
import dev.drover.fencing.FencingResult.Certainty;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when the power status ends the skippable part of a delay of 15 s. */
class PowerCheckTest {
  private static final Answer ON = FakeFenceAgents.outputOf("");
  private static final Answer OFF = new Answer(Duration.ZERO, EndKind.EXITED, 2, "");

  private final FencingTestSetup setup = new FencingTestSetup();
  private final FakeFenceAgents agents = setup.fenceAgents;

  private static FencingRequest request(String node, int delay, int skippable) {
    return new FencingRequest(
        node,
        FenceAgentAction.OFF,
        "scheduler",
        Duration.ofSeconds(delay),
        Duration.ofSeconds(skippable),
        FencingTestSetup.TIMEOUT,
        null,
        Set.of());
  }

  private FencingResult fence(int skippable) {
    CompletableFuture<FencingResult> result =
        setup.createExecutor().fence(request("n1", 15, skippable));
    setup.timer.advanceOneHour();
    return result.join();
  }

  private void assertFullDelay() {
    FencingResult result = fence(15);
    assertTrue(result.hasSucceeded(), result.reason());
    assertEquals(Duration.ofSeconds(15), result.duration(), agents.calls().toString());
    assertEquals("", result.reason());
  }

  @Test
  void asksAgainUntilTheNodeIsOffAndThenFences() {
    setup.addPowerSwitch("a");
    agents.setAnswers("fence_a status", ON, FakeFenceAgents.FAILURE, OFF);
    FencingResult result = fence(15);
    assertEquals(
        List.of(
            "0 fence_a status n1",
            "2 fence_a status n1",
            "4 fence_a status n1",
            "4 fence_a off n1"),
        agents.calls());
    assertEquals(Certainty.SUCCEEDED, result.certainty());
    assertEquals("the delay ended early, because the power was off", result.reason());
  }

  @Test
  void failsIfFencingFailsAlthoughTheNodeIsOff() {
    setup.addPowerSwitch("a");
    agents.setAnswers("fence_a status", OFF).setAnswers("fence_a off", FakeFenceAgents.FAILURE);
    assertEquals(Certainty.FAILED, fence(15).certainty());
  }

  @ParameterizedTest
  @CsvSource({"15, 0s, 0", "10, 0s, 5", "0, 0s, 15", "15, 7s, 7", "10, 7s, 12", "15, 20s, 20"})
  void keepsAllOtherWaits(int skippable, String deviceDelay, int seconds) {
    setup.addPowerSwitch("a", "pcmk_delay_base", deviceDelay);
    agents.setAnswers("fence_a status", OFF);
    assertEquals(seconds, fence(skippable).duration().toSeconds());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 3})
  void waitsAfterAnyOtherExitCode(int exitCode) {
    setup.addPowerSwitch("a");
    agents.setAnswers("fence_a status", new Answer(Duration.ZERO, EndKind.EXITED, exitCode, "OFF"));
    assertFullDelay();
  }

  @Test
  void hangingQueryDoesNotLengthenTheDelay() {
    setup.addPowerSwitch("a");
    agents.setAnswers("fence_a status", FakeFenceAgents.NEVER_ENDS);
    assertFullDelay();
    assertEquals(
        List.of("0 fence_a status n1", "12 fence_a status n1", "15 fence_a off n1"),
        agents.calls());
  }

  @Test
  void hangingQueriesDoNotDelayTheFencingOfAnotherNode() {
    setup.addPowerSwitch("a", "pcmk_host_list", "n1,n2,n3");
    agents.setAnswers("fence_a status", FakeFenceAgents.NEVER_ENDS);
    FencingExecutor executor = setup.createExecutor();
    var unusedFirst = executor.fence(request("n1", 15, 15));
    var unusedSecond = executor.fence(request("n2", 15, 15));
    setup.timer.advance(1_000);
    assertTrue(executor.fence(request("n3", 0, 0)).isDone());
    assertEquals(List.of("0 fence_a status n1", "1 fence_a off n3"), agents.calls());
    assertEquals(1, agents.cancelledCalls());
  }

  @Test
  void limitsTheNumberOfQueries() {
    setup.addPowerSwitch("a", "pcmk_host_check", "none", "pcmk_action_limit", "-1");
    agents.setAnswers("fence_a status", FakeFenceAgents.NEVER_ENDS);
    FencingExecutor executor = setup.createExecutor();
    var unused =
        IntStream.range(0, 20).mapToObj(i -> executor.fence(request("n" + i, 15, 15))).toList();
    setup.timer.advance(5_000);
    assertEquals(8, agents.calls().size());
  }

  @Test
  void cancelledRequestAsksNoMore() {
    setup.addPowerSwitch("a");
    agents.setAnswers("fence_a status", ON, OFF);
    FencingExecutor executor = setup.createExecutor();
    CompletableFuture<FencingResult> result = executor.fence(request("n1", 15, 15));
    setup.timer.advance(1_000);
    executor.cancelBeforeStart("n1", "it has returned");
    setup.timer.advanceOneHour();
    assertFalse(result.join().hasSucceeded());
    assertEquals(List.of("0 fence_a status n1"), agents.calls());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"pcmk_host_map|n1:2,3", "port|2,3"})
  void requiresEveryOutletToBeOffInOneRound(String parameter, String value) {
    setup.addPowerSwitch("a", parameter, value);
    agents.setAnswers("fence_a status", OFF, ON, OFF, OFF);
    fence(15);
    assertEquals(
        List.of(
            "0 fence_a status 2",
            "0 fence_a status 3",
            "2 fence_a status 2",
            "2 fence_a status 3",
            "2 fence_a off 2,3"),
        agents.calls());
  }

  @Test
  void usesTheAgentsSeparatorOfOutlets() {
    setup.addPowerSwitch("a", "port", "a,b+c", "plug_separator", "+");
    agents.setAnswers("fence_a status", OFF);
    fence(15);
    assertEquals(
        List.of("0 fence_a status a,b", "0 fence_a status c", "0 fence_a off a,b+c"),
        agents.calls());
  }

  @ParameterizedTest
  @ValueSource(strings = {"fence_a status", "fence_b status"})
  void waitsIfOnlyOnePowerSupplyIsOff(String call) {
    setup.addPowerSwitch("a").addPowerSwitch("b").addLevel(1, "a", "b");
    agents.setAnswers(call, OFF);
    assertFullDelay();
  }

  @Test
  void asksOnlyThePowerDevicesOfTheLevel() {
    agents.addAgent("fence_disk", "port", "on*", "off", "status");
    setup.addDevice("disk").addPowerSwitch("a").addPowerSwitch("b").addPowerSwitch("c");
    setup.addLevel(1, "disk", "a", "b").addLevel(2, "c");
    agents.setAnswers("fence_a status", OFF).setAnswers("fence_b status", OFF);
    fence(15);
    assertEquals(
        List.of(
            "0 fence_a status n1",
            "0 fence_b status n1",
            "0 fence_disk off n1",
            "0 fence_a off n1",
            "0 fence_b off n1"),
        agents.calls());
  }

  @Test
  void waitsIfNoDeviceCutsPower() {
    agents.addAgent("fence_disk", "port", "on*", "off", "status");
    agents.setAnswers("fence_disk status", OFF);
    setup.addDevice("disk");
    assertFullDelay();
  }

  @Test
  void waitsIfAPowerDeviceHasNoStatus() {
    agents.addAgent("fence_b", "port", "on", "off", "reboot");
    setup.addPowerSwitch("a").addDevice("b").addLevel(1, "a", "b");
    agents.setAnswers("fence_a status", OFF).setAnswers("fence_b status", OFF);
    assertFullDelay();
  }

  @Test
  void waitsIfAnAgentHasNoMetadata() {
    setup.addPowerSwitch("a").addDevice("missing").addLevel(1, "a", "missing");
    agents.setAnswers("fence_a status", OFF);
    assertEquals(Duration.ofSeconds(15), fence(15).duration());
  }

  @Test
  void neverRunsAnotherActionAsTheQuery() {
    setup.addPowerSwitch("a", "pcmk_status_action", "reboot");
    assertFullDelay();
    assertEquals(List.of("15 fence_a off n1"), agents.calls());
  }
}
