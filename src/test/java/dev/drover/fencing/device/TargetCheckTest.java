package dev.drover.fencing.device;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.devices.FencingDevice;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.fencing.FakeFenceAgents;
import dev.drover.fencing.FencingTestSetup;
import dev.drover.fencing.device.TargetCheck.CheckResult;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which nodes a device can fence. */
class TargetCheckTest {
  private final FencingTestSetup setup = new FencingTestSetup();

  @Test
  void findsNodeInListAndMapIgnoringCase() {
    FencingDevice device =
        FencingTestSetup.createDevice("a", "pcmk_host_list", "n1, n2", "pcmk_host_map", "n3:3");
    assertEquals(new CheckResult(true, "`N2` is on its list"), checkTarget(device, "N2"));
    assertEquals(new CheckResult(true, "`n3` is on its list"), checkTarget(device, "n3"));
    assertEquals(
        new CheckResult(false, "`n4` is not in its pcmk_host_list or pcmk_host_map"),
        checkTarget(device, "n4"));
    assertEquals(List.of(), setup.fenceAgents.calls());
  }

  @Test
  void acceptsEveryNodeWithoutCheck() {
    FencingDevice device = FencingTestSetup.createDevice("a", "pcmk_host_check", "none");
    assertEquals(new CheckResult(true, "it may fence every node"), checkTarget(device, "n9"));
  }

  @Test
  void requestsListOncePerMinute() {
    FencingDevice device = createDevice("list", "status", "off");
    setup.fenceAgents.setAnswers(
        "fence_a list",
        FakeFenceAgents.outputOf("n1,alias\nn2;x\n"),
        FakeFenceAgents.outputOf("n3\n"));
    assertEquals(new CheckResult(true, "it lists `n1`"), checkTarget(device, "n1"));
    assertEquals(new CheckResult(true, "it lists `n2`"), checkTarget(device, "n2"));
    assertEquals(new CheckResult(false, "it does not list `n3`"), checkTarget(device, "n3"));
    assertEquals(List.of("0 fence_a list -"), setup.fenceAgents.calls());
    setup.timer.advance(Duration.ofSeconds(60));
    assertEquals(new CheckResult(true, "it lists `n3`"), checkTarget(device, "n3"));
    assertEquals(2, setup.fenceAgents.calls().size());
  }

  @Test
  void usesPreviousListIfListFails() {
    FencingDevice device = createDevice("list", "off");
    setup.fenceAgents.setAnswers(
        "fence_a list", FakeFenceAgents.outputOf("n1"), FakeFenceAgents.failure("unplugged"));
    checkTarget(device, "n1");
    setup.timer.advance(Duration.ofSeconds(60));
    assertEquals(
        new CheckResult(
            true, "it lists `n1` in its previous list, because a new list failed: unplugged"),
        checkTarget(device, "n1"));
  }

  @Test
  void requestsStatusIfListFails() {
    setup.fenceAgents.setAnswers("fence_a list", FakeFenceAgents.failure("no list"));
    assertEquals(
        new CheckResult(true, "it knows the status of `n1`"),
        checkTarget(createDevice("list", "status"), "n1"));
    FencingDevice listing =
        FencingTestSetup.createDevice("a", "pcmk_host_list", "", "pcmk_host_check", "dynamic-list");
    assertEquals(
        new CheckResult(false, false, "it does not list its nodes: no list"),
        checkTarget(listing, "n1"));
  }

  @Test
  void acceptsNodeWithKnownPowerStatus() {
    FencingDevice device = createDevice("status", "off");
    FakeFenceAgents.Answer off =
        new FakeFenceAgents.Answer(Duration.ZERO, EndKind.EXITED, 2, "it is off");
    setup.fenceAgents.setAnswers("fence_a status", off, FakeFenceAgents.failure("no such plug"));
    assertEquals(new CheckResult(true, "it knows the status of `n1`"), checkTarget(device, "n1"));
    assertEquals(
        new CheckResult(false, false, "it does not know the status of `n1`: no such plug"),
        checkTarget(device, "n1"));
  }

  @Test
  void rejectsDeviceWithoutAgent() {
    assertEquals(
        new CheckResult(false, false, "`fence_a` is not installed"),
        checkTarget(FencingTestSetup.createDevice("a", "pcmk_host_list", ""), "n1"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"n0,\nn1,\n", "4f2a,N1\n", "4f2a;n1\n", "n1      4f2a-77c1 on\n"})
  void findsNodeAsPlugAliasOrColumn(String answer) {
    FencingDevice device = createListingDevice(answer);
    assertTrue(checkTarget(device, "n1").canFence());
    assertFalse(checkTarget(device, "n").canFence());
  }

  @ParameterizedTest
  @ValueSource(strings = {"on", "off", "error-log", "invalid-mail", "db.example.org", "my vm"})
  void findsNodeWhateverWordsItsNameContains(String name) {
    assertTrue(checkTarget(createListingDevice("4f2a," + name + "\r\n"), name).canFence());
  }

  @Test
  void ignoresNamesBeyondTheLimit() {
    FencingDevice device =
        createListingDevice(
            IntStream.rangeClosed(1, 10_001)
                .mapToObj(i -> "n" + i + ",\n")
                .collect(Collectors.joining()));
    assertTrue(checkTarget(device, "n10000").canFence());
    assertFalse(checkTarget(device, "n10001").canFence());
  }

  private FencingDevice createListingDevice(String answer) {
    setup.fenceAgents.setAnswers("fence_a list", FakeFenceAgents.outputOf(answer));
    return createDevice("list", "off");
  }

  private FencingDevice createDevice(String... actions) {
    setup.fenceAgents.addAgent("fence_a", "port", actions);
    return FencingTestSetup.createDevice("a", "pcmk_host_list", "");
  }

  private CheckResult checkTarget(FencingDevice device, String node) {
    CompletableFuture<CheckResult> checkResult =
        setup.targetCheck.check(device, node, FencingTestSetup.TIMEOUT);
    setup.timer.advance(Duration.ofSeconds(2));
    return checkResult.join();
  }
}
